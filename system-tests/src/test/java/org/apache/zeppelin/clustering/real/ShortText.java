// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;

/** The paragraphs of benchmarks, which print one word. */
enum ShortText {
  PYTHON("python", "print('WORD')", "WORD\n"),
  SAMPLE("sample", "echo WORD", "WORD\n"),
  MD("md", "WORD", "<p>WORD</p>");

  /** Markdown with {@code bench.sh --md}; otherwise Python, if the release has it. */
  static final ShortText CODE =
      Boolean.getBoolean("bench.md") ? MD : EffectCluster.releaseHas("python") ? PYTHON : SAMPLE;

  private static final Gson GSON = new Gson();

  final String setting;
  private final String text;
  private final String result;

  ShortText(String setting, String text, String result) {
    this.setting = setting;
    this.text = text;
    this.result = result;
  }

  String text(String word) {
    return this + " " + text.replace("WORD", word);
  }

  /** A part of the result that the text does not contain. */
  String result(String word) {
    return result.replace("WORD", word);
  }

  /** The {@link #result} as it stands in Zeppelin's JSON. */
  String shown(String word) {
    return GSON.toJson(result(word)).replace("\"", "");
  }

  @Override
  public String toString() {
    return "%" + setting;
  }
}
