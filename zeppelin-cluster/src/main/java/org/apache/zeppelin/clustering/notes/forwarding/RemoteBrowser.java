// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.Optional;
import java.util.function.Consumer;

/** Represents, in this server's Zeppelin, a browser that is connected to another server. */
public interface RemoteBrowser {

  /** Handles the browser's message as if the browser were connected to this server. */
  void receive(BrowserCall call);

  /** Id of the note that the browser shows from this server. */
  Optional<String> viewed();

  /** Call this when the browser no longer uses this server. */
  void close();

  /** Creates remote browsers. */
  interface Factory {
    /**
     * @param name name for log messages
     * @param out receives what Zeppelin sends to the browser, in order; does not block
     */
    RemoteBrowser open(String name, Consumer<String> out);

    /** Creates a message that shows an error to the browser's user. */
    String error(String sentence);
  }
}
