// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.metadata.records;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The record of one run of a whole note. Immutable; no value is null. Times are milliseconds since
 * 1970 by the clock of the server that wrote them.
 */
public final class Run implements Cloneable {
  /** What started a run. */
  public enum Trigger {
    BROWSER,
    /** Zeppelin's REST API. */
    REST,
    SCHEDULE,
    /** {@code z.runNote} in a paragraph. */
    PARAGRAPH,
    /** {@code Runs.start}. */
    CLUSTER
  }

  /** How a run has ended. */
  public enum Outcome {
    /** The run has not ended. */
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED,
    /** The schedule was due while the note was still running or waiting. */
    SKIPPED,
    /** The schedule was due, but the note could not run. The error has the reason. */
    MISSED,
    /** Only in {@code Runs.late}; never stored, because earlier releases cannot read it. */
    OVERDUE,
    /** Only in {@code Runs.waiting} and {@code Runs.late}; never stored. */
    WAITING;

    /** True for the outcomes in the history. */
    public boolean isEnd() {
      return this != RUNNING && this != OVERDUE && this != WAITING;
    }
  }

  /** Begins the error of a run whose next paragraph was removed. */
  public static final String NO_PARAGRAPH = "The note has no paragraph ";

  /** Stands for a value that a record or a message must not have. */
  public static final String HIDDEN = "***";

  /** Follows the beginning of a long value. */
  public static final String CUT = "...";

  /** A longer value is {@link #CUT}, because the parameters are part of each commit of a run. */
  public static final int MOST_VALUE_CHARS = 200;

  private final String id;
  private final String noteId;
  private String user = "";
  private Trigger trigger = Trigger.REST;
  private Optional<Trigger> origin = Optional.empty();
  private long dueMillis;
  private long startMillis;
  private long endMillis;
  private String server = "";
  private List<String> continuedOn = List.of();
  private int position;
  private int count;
  private Outcome outcome = Outcome.RUNNING;
  private String failedParagraph = "";
  private String error = "";
  private int attempt = 1;
  private String warning = "";
  private String parameterWarning = "";
  private Map<String, String> parameters = Map.of();
  private List<String> jsonParameters = List.of();
  private boolean lacksParameters;
  private List<String> readers = List.of();
  private String version = "";

  private Run(String id, String noteId) {
    this.id = id;
    this.noteId = noteId;
  }

  /** Returns an {@link #id}, also for a run that another server will start. */
  public static String newId() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  public static Builder builder(String id, String noteId) {
    return new Builder(new Run(id, noteId));
  }

  /** Returns a builder with the values of this run. */
  public Builder toBuilder() {
    try {
      return new Builder((Run) clone());
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /** Unique in the cluster; letters and digits. */
  public String id() {
    return id;
  }

  public String noteId() {
    return noteId;
  }

  /** The user who started the run. Paragraphs run as this user, except for {@code z.runNote}. */
  public String user() {
    return user;
  }

  public Trigger trigger() {
    return trigger;
  }

  /**
   * For a {@code z.runNote} in a run that {@link #isUnattended}, the trigger of that run. Further
   * calls pass it on.
   */
  public Optional<Trigger> origin() {
    return origin;
  }

  /** False if a browser or a paragraph has started the run. */
  public boolean isUnattended() {
    return trigger != Trigger.BROWSER && trigger != Trigger.PARAGRAPH;
  }

  /** The scheduled time; without a schedule, the time of the request. */
  public long dueMillis() {
    return dueMillis;
  }

  /** 0 if the run was skipped or missed. */
  public long startMillis() {
    return startMillis;
  }

  /** 0 while the run is running. */
  public long endMillis() {
    return endMillis;
  }

  /** The server that started the run, or that recorded a skipped or missed one. */
  public String server() {
    return server;
  }

  /** The servers that continued the run, in order. The last one runs it, or has ended it. */
  public List<String> continuedOn() {
    return continuedOn;
  }

  /** The number of paragraphs that are done or were left out: 0 to {@link #count}. */
  public int position() {
    return position;
  }

  /** The number of paragraphs of the run. */
  public int count() {
    return count;
  }

  public Outcome outcome() {
    return outcome;
  }

  /** The id of the paragraph at which the run failed; empty if there is none. */
  public String failedParagraph() {
    return failedParagraph;
  }

  /** One line of the error, or why the run did not start; empty if neither. Users' text. */
  public String error() {
    return error;
  }

  /** Why the results may be wrong, whatever the outcome; empty if there is no such reason. */
  public String warning() {
    return warning;
  }

  /**
   * The form values that the request has given, sorted by name. Users' text, only for the readers
   * of the note. A value can be {@link #HIDDEN} or {@link #CUT}.
   */
  public Map<String, String> parameters() {
    return parameters;
  }

  /** The names of the {@link #parameters} whose values were no texts, and are recorded as JSON. */
  public List<String> jsonParameters() {
    return jsonParameters;
  }

  /** True if the request has given more than the {@link #parameters}. */
  public boolean lacksParameters() {
    return lacksParameters;
  }

  /**
   * The users and roles that may see the texts of the run, as of its request; empty if the note had
   * no owners, or was public in release 0.6.0. Others get the run {@link #withoutTexts}.
   */
  public List<String> readers() {
    return readers;
  }

  /** A copy without its parameters, and with this text in place of the error of a failure. */
  public Run withoutTexts(String reason) {
    return toBuilder()
        .parameters(Map.of())
        .jsonParameters(List.of())
        .lacksParameters(lacksParameters || !parameters.isEmpty())
        .error(outcome == Outcome.FAILED ? reason : error)
        .build();
  }

  /**
   * Names the parameters that no form has, and the forms; empty if there are no such parameters.
   */
  public String parameterWarning() {
    return parameterWarning;
  }

  /**
   * The id of the automatic version with the inputs and results of the run; empty if it has kept
   * none.
   */
  public String version() {
    return version;
  }

  /** True if a paragraph was removed before its turn. Only this fails Zeppelin's request. */
  public boolean lacksParagraph() {
    return error.startsWith(NO_PARAGRAPH + failedParagraph);
  }

  /** 1, or more if the run was started again from its top after the loss of a machine. */
  public int attempt() {
    return attempt;
  }

  /** The failed and missed runs since the last success. Both have the newest run first. */
  public static Stream<Run> failures(List<Run> runs) {
    return runs.stream()
        .takeWhile(run -> run.outcome() != Outcome.SUCCEEDED)
        .filter(run -> run.outcome() == Outcome.FAILED || run.outcome() == Outcome.MISSED);
  }

  @Override
  public String toString() {
    return "run=" + id + " note=" + noteId + " position=" + position + " outcome=" + outcome;
  }

  /** Collects the values of a run. For one thread. */
  public static final class Builder {
    private final Run run;

    private Builder(Run run) {
      this.run = run;
    }

    public Builder user(String value) {
      run.user = value;
      return this;
    }

    public Builder trigger(Trigger value) {
      run.trigger = value;
      return this;
    }

    public Builder origin(Optional<Trigger> value) {
      run.origin = value;
      return this;
    }

    public Builder dueMillis(long value) {
      run.dueMillis = value;
      return this;
    }

    public Builder startMillis(long value) {
      run.startMillis = value;
      return this;
    }

    public Builder endMillis(long value) {
      run.endMillis = value;
      return this;
    }

    public Builder server(String value) {
      run.server = value;
      return this;
    }

    public Builder continuedOn(List<String> value) {
      run.continuedOn = List.copyOf(value);
      return this;
    }

    public Builder position(int value) {
      run.position = value;
      return this;
    }

    public Builder count(int value) {
      run.count = value;
      return this;
    }

    public Builder outcome(Outcome value) {
      run.outcome = value;
      return this;
    }

    public Builder failedParagraph(String value) {
      run.failedParagraph = value;
      return this;
    }

    public Builder error(String value) {
      run.error = value;
      return this;
    }

    public Builder warning(String value) {
      run.warning = value;
      return this;
    }

    public Builder parameters(Map<String, String> value) {
      run.parameters = Collections.unmodifiableMap(new TreeMap<>(value));
      return this;
    }

    public Builder jsonParameters(List<String> value) {
      run.jsonParameters = List.copyOf(value);
      return this;
    }

    public Builder lacksParameters(boolean value) {
      run.lacksParameters = value;
      return this;
    }

    public Builder readers(List<String> value) {
      run.readers = List.copyOf(value);
      return this;
    }

    public Builder parameterWarning(String value) {
      run.parameterWarning = value;
      return this;
    }

    public Builder version(String value) {
      run.version = value;
      return this;
    }

    public Builder attempt(int value) {
      run.attempt = value;
      return this;
    }

    /** Returns a copy, which later calls do not change. */
    public Run build() {
      return run.toBuilder().run;
    }
  }
}
