// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.figures;

import com.google.gson.GsonBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Collects the measurements of a benchmark, prints their medians and compares them with goals. Most
 * values have a baseline that was measured in the same minute, such as the same action on a plain
 * Zeppelin. For a goal with a ratio, the median of the ratios counts.
 *
 * <p>To add a benchmark, add a case to {@code bench.Main} and its name to {@code dev/bench.sh}.
 */
public final class Report {

  private final Map<String, Figure> figures = new LinkedHashMap<>();

  /** Adds a measurement. */
  public void add(String name, String unit, double value) {
    figure(name, unit, null).values.add(value);
  }

  /**
   * Adds a measurement and its baseline.
   *
   * @param twin name of the baseline
   */
  public void add(String name, String unit, double value, String twin, double twinValue) {
    Figure figure = figure(name, unit, twin);
    figure.values.add(value);
    figure.twinValues.add(twinValue);
  }

  private Figure figure(String name, String unit, String twin) {
    return figures.computeIfAbsent(name, n -> new Figure(n, unit, twin));
  }

  /** Sets the goal that the value is at most this many times the baseline. */
  public void atMostTimes(String name, double times) {
    get(name)
        .goals
        .add(new Goal("at most " + number(times) + " times baseline", f -> f.ratio() <= times));
  }

  public void atLeastTimes(String name, double times) {
    get(name)
        .goals
        .add(new Goal("at least " + number(times) + " times baseline", f -> f.ratio() >= times));
  }

  public void atMost(String name, double value) {
    get(name).goals.add(new Goal("at most " + number(value), f -> median(f.values) <= value));
  }

  /** Sets the goal that the median exceeds the median of the baseline by at most this. */
  public void atMostMore(String name, double more) {
    get(name).goals.add(new Goal("at most " + number(more) + " more", f -> f.difference() <= more));
  }

  private Figure get(String name) {
    return Optional.ofNullable(figures.get(name))
        .orElseThrow(() -> new IllegalArgumentException("No measurement has the name " + name));
  }

  public void print(boolean json) {
    if (json) {
      System.out.println(
          new GsonBuilder()
              .create()
              .toJson(figures.values().stream().map(Figure::plain).collect(Collectors.toList())));
    } else {
      System.out.println("median (smallest to largest), number of measurements");
      System.out.print(text());
    }
  }

  String text() {
    return figures.values().stream()
        .map(figure -> figure.text() + "\n")
        .collect(Collectors.joining());
  }

  static double median(List<Double> values) {
    List<Double> sorted = values.stream().sorted().collect(Collectors.toList());
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  static String number(double value) {
    if (value >= 100 || value == Math.rint(value)) {
      return String.format(Locale.ROOT, "%.0f", value);
    }
    return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
  }

  private static String spread(List<Double> values) {
    double least = values.stream().min(Double::compare).orElseThrow();
    double most = values.stream().max(Double::compare).orElseThrow();
    return number(median(values)) + " (" + number(least) + " to " + number(most) + ")";
  }

  private static final class Goal {
    final String text;
    final Predicate<Figure> met;

    Goal(String text, Predicate<Figure> met) {
      this.text = text;
      this.met = met;
    }
  }

  /** The JSON form of a figure. */
  private static final class Plain {
    String name;
    String unit;
    List<Double> values;
    String beside;
    List<Double> besideValues;
    Double ratio;
    Map<String, Boolean> goalsMet = new LinkedHashMap<>();
  }

  private static final class Figure {
    final String name;
    final String unit;
    final String twin;
    final List<Double> values = new ArrayList<>();
    final List<Double> twinValues = new ArrayList<>();
    final List<Goal> goals = new ArrayList<>();

    Figure(String name, String unit, String twin) {
      this.name = name;
      this.unit = unit;
      this.twin = twin;
    }

    double ratio() {
      List<Double> ratios = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        ratios.add(values.get(i) / twinValues.get(i));
      }
      return median(ratios);
    }

    double difference() {
      return median(values) - median(twinValues);
    }

    String text() {
      StringBuilder text = new StringBuilder();
      text.append(String.format("%-52s %s %s, n=%d", name, spread(values), unit, values.size()));
      if (twin != null) {
        text.append(
            String.format("%n    %s times %s: %s", number(ratio()), twin, spread(twinValues)));
      }
      for (Goal goal : goals) {
        text.append(
            String.format("%n    goal, %s: %s", goal.text, goal.met.test(this) ? "met" : "MISSED"));
      }
      return text.toString();
    }

    Plain plain() {
      Plain plain = new Plain();
      plain.name = name;
      plain.unit = unit;
      plain.values = values;
      if (twin != null) {
        plain.beside = twin;
        plain.besideValues = twinValues;
        plain.ratio = ratio();
      }
      goals.forEach(goal -> plain.goalsMet.put(goal.text, goal.met.test(this)));
      return plain;
    }
  }
}
