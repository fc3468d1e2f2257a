// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.config.PlainStart;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.eclipse.jetty.http.HttpFieldPreEncoder;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;

/**
 * Ends a server that must not start without the module: see {@link PlainStart}.
 *
 * <p>Without {@code -javaagent} there are no hooks, but the jar is still on the class path. Jetty 9
 * to 11 creates each provider of this interface before it opens a port, and Zeppelin starts its
 * scheduler later. Jetty does not use an encoder for HTTP/0.9.
 *
 * <p>This guard cannot run without the jar, or on Java 8.
 */
@TouchesZeppelin("refuse a start of a member without the module")
public final class PlainStartGuard implements HttpFieldPreEncoder {

  private static final String SERVER = "org.apache.zeppelin.server.ZeppelinServer";

  /** Called by {@link java.util.ServiceLoader}. */
  public PlainStartGuard() {
    if (System.getProperty("sun.java.command", "").startsWith(SERVER)
        && !ZeppelinStarter.hasBegun()) {
      PlainStart.refusal(Releases.present().configuration())
          .map(StartRefusedException::new)
          .ifPresent(Startup::refuse);
    }
  }

  @Override
  public HttpVersion getHttpVersion() {
    return HttpVersion.HTTP_0_9;
  }

  @Override
  public byte[] getEncodedField(HttpHeader header, String name, String value) {
    return new byte[0];
  }
}
