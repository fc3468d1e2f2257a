// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.util.List;

/**
 * A member of Zeppelin that the module calls or hooks into. The member can have different forms in
 * different releases, and one of them must exist. Immutable.
 */
public final class ZeppelinUse {

  /** How the module uses the member. */
  public enum How {
    /** The module weaves code into the method. */
    HOOK,
    /** The module calls, reads or extends the member. */
    CALL
  }

  private final How how;
  private final String purpose;

  /** False if some releases do not need the member. */
  private final boolean required;

  private final List<Form> forms;

  ZeppelinUse(How how, String purpose, boolean required, List<Form> forms) {
    this.how = how;
    this.purpose = purpose;
    this.required = required;
    this.forms = List.copyOf(forms);
  }

  public How how() {
    return how;
  }

  public String purpose() {
    return purpose;
  }

  /** The possible forms, at least one. */
  public List<Form> forms() {
    return forms;
  }

  /** Returns whether this Zeppelin has one of the forms or does not need the member. */
  public boolean satisfied() {
    return !required || forms.stream().anyMatch(Form::present);
  }

  /** One form of the member, and whether this Zeppelin has it. Immutable. */
  public static final class Form {
    private final String type;
    private final String member;
    private final boolean present;
    private final String problem;

    Form(String type, String member, boolean present, String problem) {
      this.type = type;
      this.member = member;
      this.present = present;
      this.problem = problem;
    }

    /** Full name of the class. */
    public String type() {
      return type;
    }

    /** Readable signature of the member; empty for the class itself. */
    public String member() {
      return member;
    }

    public boolean present() {
      return present;
    }

    /** Why the hook does not fit the existing member; empty if there is no problem. */
    public String problem() {
      return problem;
    }

    @Override
    public String toString() {
      return member.isEmpty() ? type : type + "." + member;
    }
  }
}
