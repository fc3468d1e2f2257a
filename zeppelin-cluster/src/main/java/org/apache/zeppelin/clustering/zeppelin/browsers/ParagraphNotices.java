// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Tells the user who has run a paragraph something about its process. Programs read successful
 * results, so only an error gets the text; otherwise the user's pages show it. Thread-safe.
 */
@TouchesZeppelin("tell the user of a paragraph about its process")
public final class ParagraphNotices {

  private final Subscriptions subscriptions;

  public ParagraphNotices(Subscriptions subscriptions) {
    this.subscriptions = subscriptions;
  }

  /**
   * Adds the notice to an error as its last message, or shows it in the pages in which the user has
   * opened the note. Call this on the owner of the note.
   *
   * @param take returns the text, if any, and records it as told. It is not called if nobody would
   *     read the text, which thus remains for a later result
   */
  public void tell(Paragraph paragraph, InterpreterResult result, Supplier<Optional<String>> take) {
    if (result.code() == InterpreterResult.Code.ERROR) {
      take.get().ifPresent(text -> result.add(InterpreterResult.Type.TEXT, text));
      return;
    }
    AuthenticationInfo user = paragraph.getAuthenticationInfo();
    List<NotebookSocket> pages =
        user == null
            ? List.of()
            : subscriptions.pagesOf(user.getUser(), paragraph.getNote().getId());
    if (!pages.isEmpty()) {
      take.get()
          .map(BrowserMessage::lastingNotice)
          .ifPresent(message -> pages.forEach(page -> ZeppelinBrowser.send(page, message)));
    }
  }
}
