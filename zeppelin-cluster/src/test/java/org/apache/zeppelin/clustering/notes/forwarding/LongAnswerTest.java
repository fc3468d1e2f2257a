// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.util.concurrent.MoreExecutors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.junit.Test;

/** A caller fetches the parts of an answer from the {@link RestCalls} of an owner. */
public class LongAnswerTest {

  private static final String TYPE = "application/json";
  private static final String LONG = "a".repeat(3 * BodyParts.PART_CHARS);

  private RestAnswer owners;
  private final RestCalls calls =
      new RestCalls(
          "owner",
          call -> owners,
          MoreExecutors.newDirectExecutorService(),
          new BoundedWait(1, 1),
          () -> 0);

  private RestAnswer begin(String text) throws Exception {
    owners = LongAnswer.of(201, TYPE, new BodyParts.Text(text));
    return calls.begin(new RestCall(), () -> {});
  }

  private RestAnswer ask(String id) throws IOException {
    try {
      RestAnswer part = calls.later(id);
      assertTrue(part.getBody().length <= 4 * BodyParts.PART_CHARS);
      return part;
    } catch (TException e) {
      throw new IOException(e);
    }
  }

  private void assertDropped(RestAnswer offer) {
    assertThrows(RefusedException.class, () -> calls.later(offer.getPending() + 0));
  }

  @Test
  public void anyTextArrivesUnchangedWithTheAnnouncedLength() throws Exception {
    String pair = Character.toString(0x1F600);
    String[] pieces = {"a", "ü", "€", pair, pair, pair.substring(0, 1), pair.substring(1)};
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      StringBuilder text = new StringBuilder();
      int length = BodyParts.PART_CHARS + 2 + random.nextInt(2 * BodyParts.PART_CHARS);
      while (text.length() < length) {
        text.append(pieces[random.nextInt(pieces.length)]);
      }
      RestAnswer offer = begin(text.toString());
      assertTrue(LongAnswer.isOffer(offer));
      LongAnswer answer = LongAnswer.accept(offer, this::ask);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      answer.parts().writeTo(out);
      assertArrayEquals(text.toString().getBytes(StandardCharsets.UTF_8), out.toByteArray());
      assertEquals(out.size(), answer.parts().bytes());
      assertEquals("201 " + TYPE, answer.getStatus() + " " + answer.getContentType());
      assertDropped(offer);
    }
  }

  @Test
  public void aShortAnswerNeedsNoFurtherCall() throws Exception {
    for (String text : new String[] {"", "a".repeat(BodyParts.PART_CHARS)}) {
      RestAnswer answer = begin(text);
      assertFalse(answer.isSetPending());
      assertEquals(text.length(), answer.getBody().length);
    }
  }

  @Test
  public void theOwnerDropsTheAnswerWhenTheClientLeaves() throws Exception {
    RestAnswer offer = begin(LONG);
    OutputStream client = OutputStream.nullOutputStream();
    client.close();
    BodyParts parts = LongAnswer.accept(offer, this::ask).parts();
    assertThrows(IOException.class, () -> parts.writeTo(client));
    assertDropped(offer);
  }
}
