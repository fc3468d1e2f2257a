// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Strings;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;

/** Lets the saves use a note of Zeppelin. */
@TouchesZeppelin("execute each change of a page once")
public final class ZeppelinNote implements LoadedNote {
  /** A key in the map {@code info} of a note. */
  private static final String RECEIPTS = "clusterReceipts";

  private final Note note;

  public ZeppelinNote(Note note) {
    this.note = note;
  }

  @Override
  public String id() {
    return note.getId();
  }

  @Override
  public Object identity() {
    return note;
  }

  @Override
  public boolean isRemoved() {
    return note.isRemoved();
  }

  @Override
  public Object state() {
    return NoteState.of(note);
  }

  @Override
  public Optional<Editable> paragraph(String paragraphId) {
    return Optional.ofNullable(note.getParagraph(paragraphId)).map(EditableParagraph::new);
  }

  @Override
  public String receipts() {
    return String.valueOf(note.getInfo().get(RECEIPTS));
  }

  @Override
  public void setReceipts(String text) {
    note.getInfo().put(RECEIPTS, text);
  }

  private static final class EditableParagraph implements Editable {
    private final Paragraph paragraph;

    private EditableParagraph(Paragraph paragraph) {
      this.paragraph = paragraph;
    }

    @Override
    public String text() {
      return Strings.nullToEmpty(paragraph.getText());
    }

    @Override
    public String title() {
      return Strings.nullToEmpty(paragraph.getTitle());
    }

    @Override
    public Map<String, Object> formValues() {
      return paragraph.settings.getParams();
    }

    @Override
    public Map<String, Object> settings() {
      return paragraph.getConfig();
    }

    @Override
    public Optional<Editable> forUser(String user) {
      if (!paragraph.getNote().isPersonalizedMode()) {
        return Optional.of(this);
      }
      // getUserParagraph would create a copy.
      Paragraph own = paragraph.getUserParagraphMap().get(user);
      return Optional.ofNullable(own).map(EditableParagraph::new);
    }
  }
}
