// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The forms that one feature has in different builds of Zeppelin, newest first. A form is a list of
 * members. Its first member decides whether a build has the form. Immutable.
 */
final class Adaptation {

  private final List<List<NamedMember>> forms;

  private Adaptation(List<List<NamedMember>> forms) {
    this.forms = forms;
  }

  static Adaptation of(NamedMember... form) {
    return new Adaptation(List.of(List.of(form)));
  }

  /** Adds an older form. */
  Adaptation or(NamedMember... form) {
    List<List<NamedMember>> all = new ArrayList<>(forms);
    all.add(List.of(form));
    return new Adaptation(all);
  }

  /** Returns the newest form that a build has, or else the oldest one. */
  List<NamedMember> chosen(Predicate<NamedMember> has) {
    return forms.subList(0, forms.size() - 1).stream()
        .filter(form -> has.test(form.get(0)))
        .findFirst()
        .orElse(forms.get(forms.size() - 1));
  }
}
