// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An answer to a forwarded REST call whose body travels in parts. This object itself is never sent.
 *
 * <p>The owner first sends an {@link #offer}: a pending answer with the status, the length and the
 * number of parts. The caller then asks for {@code ID/0}, {@code ID/1} and so on.
 */
public final class LongAnswer extends RestAnswer {

  private static final long serialVersionUID = 1;
  private static final Logger LOGGER = LoggerFactory.getLogger(LongAnswer.class);
  private static final String BYTES = "bytes";
  private static final String PARTS = "parts";

  private final transient BodyParts parts;

  /** Asks the owner for an answer by its id. */
  @FunctionalInterface
  interface Owner {
    RestAnswer ask(String id) throws IOException;
  }

  private LongAnswer(int status, String contentType, BodyParts parts) {
    super(status, ByteBuffer.allocate(0));
    setContentType(contentType);
    this.parts = parts;
  }

  /** Returns an ordinary answer if the body has only one part. */
  public static RestAnswer of(int status, String contentType, BodyParts parts) throws IOException {
    return parts.count() == 1
        ? new RestAnswer(status, ByteBuffer.wrap(parts.part(0))).setContentType(contentType)
        : new LongAnswer(status, contentType, parts);
  }

  public BodyParts parts() {
    return parts;
  }

  RestAnswer offer(String callId) {
    return withBody(new byte[0])
        .setPending(callId + "/")
        .setHeaders(
            Map.of(BYTES, Long.toString(parts.bytes()), PARTS, Integer.toString(parts.count())));
  }

  /**
   * @param name the end of the id that the caller has asked for, after the slash
   */
  RestAnswer part(String name) throws IOException {
    return withBody(parts.part(Integer.parseInt(name)));
  }

  boolean endsWith(String name) {
    return Integer.parseInt(name) == parts.count() - 1;
  }

  private RestAnswer withBody(byte[] bytes) {
    return new RestAnswer(getStatus(), ByteBuffer.wrap(bytes)).setContentType(getContentType());
  }

  static boolean isOffer(RestAnswer answer) {
    return answer.isSetPending() && answer.isSetHeaders() && answer.getHeaders().containsKey(PARTS);
  }

  /** Returns an answer that fetches each part when it is read. */
  static LongAnswer accept(RestAnswer offer, Owner owner) {
    return new LongAnswer(offer.getStatus(), offer.getContentType(), new Fetched(offer, owner));
  }

  private static final class Fetched implements BodyParts {
    private final RestAnswer offer;
    private final Owner owner;

    private Fetched(RestAnswer offer, Owner owner) {
      this.offer = offer;
      this.owner = owner;
    }

    @Override
    public long bytes() {
      return Long.parseLong(offer.getHeaders().get(BYTES));
    }

    @Override
    public int count() {
      return Integer.parseInt(offer.getHeaders().get(PARTS));
    }

    @Override
    public byte[] part(int number) throws IOException {
      return owner.ask(offer.getPending() + number).getBody();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      int last = count() - 1;
      for (int number = 0; number <= last; number++) {
        byte[] part = part(number);
        try {
          out.write(part);
        } catch (IOException e) {
          if (number < last) {
            release(last);
          }
          throw e;
        }
      }
    }

    /** The client has left. The owner drops the answer when its last part is fetched. */
    private void release(int last) {
      try {
        part(last);
      } catch (IOException e) {
        LOGGER.debug("Answer not released, its owner drops it later", e);
      }
    }
  }
}
