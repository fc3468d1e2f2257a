// SPDX-License-Identifier: Apache-2.0

package org.apache.zeppelin.clustering.zeppelin.runs;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.notebook.Paragraph;

/** The content of a paragraph as a browser sends it with "Run all". Immutable. */
@TouchesZeppelin("run the texts that a browser has sent")
final class PageParagraph {
  private final String text;
  private final String title;
  private final Map<String, Object> params;
  private final Map<String, Object> config;

  /**
   * @throws ClassCastException if a value has the wrong type
   */
  @SuppressWarnings("unchecked")
  PageParagraph(Map<String, Object> sent) {
    this.text = (String) sent.get("paragraph");
    this.title = (String) sent.get("title");
    this.params = (Map<String, Object>) sent.get("params");
    this.config = (Map<String, Object>) sent.get("config");
  }

  Code codeFor(Paragraph paragraph) {
    Map<String, Object> merged = new HashMap<>(paragraph.getConfig());
    if (config != null) {
      merged.putAll(config);
    }
    return Jobs.codeOf(paragraph, text)
        .withValues(params)
        .withSettings(paragraph.getNote().getDefaultInterpreterGroup(), merged);
  }

  void applyTo(Paragraph paragraph) {
    paragraph.setText(text);
    paragraph.setTitle(title);
    if (params != null && !params.isEmpty()) {
      paragraph.settings.setParams(params);
    }
    if (config != null && !config.isEmpty()) {
      paragraph.mergeConfig(config);
    }
  }

  /** True if the paragraph has this content. */
  boolean isIn(Paragraph paragraph) {
    return Objects.equals(text, paragraph.getText())
        && Objects.equals(title, paragraph.getTitle())
        && (params == null || params.isEmpty() || params.equals(paragraph.settings.getParams()))
        && (config == null || paragraph.getConfig().entrySet().containsAll(config.entrySet()));
  }

  /** Applies this content. Returns what takes it back, unless the paragraph has changed again. */
  @SuppressWarnings("ReferenceEquality") // A later request can save an equal text or equal values.
  Runnable applyForNow(Paragraph paragraph) {
    String previousText = paragraph.getText();
    String previousTitle = paragraph.getTitle();
    Map<String, Object> previousParams = paragraph.settings.getParams();
    Map<String, Object> previousConfig = new HashMap<>(paragraph.getConfig());
    applyTo(paragraph);
    Map<String, Object> appliedParams = paragraph.settings.getParams();
    Map<String, Object> appliedConfig = new HashMap<>(paragraph.getConfig());
    return () -> {
      if (isIn(paragraph)
          && paragraph.getText() == text
          && paragraph.settings.getParams() == appliedParams
          && paragraph.getConfig().equals(appliedConfig)) {
        paragraph.setText(previousText);
        paragraph.setTitle(previousTitle);
        paragraph.settings.setParams(previousParams);
        paragraph.setConfig(previousConfig);
      }
    };
  }
}
