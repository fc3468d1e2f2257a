// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.Test;

/** Attributes as encrypted text. */
public class SealTest {

  private static final Map<Object, Object> ATTRIBUTES =
      Map.of(
          "token",
          "text-of-a-token \"</ü>",
          "claims",
          List.of(new Date(7), URI.create("a:b"), 1, Long.MAX_VALUE, true, "true", Set.of("x")),
          "user",
          LoginServers.names("realm", "ann", Map.of("list", List.of())));

  @Test
  public void onlyTheIdOfTheSessionOpensIt() throws IOException {
    String sealed = Seal.close("id", ATTRIBUTES);
    assertEquals(ATTRIBUTES, Seal.open("id", sealed));
    assertNotEquals(sealed, Seal.close("id", ATTRIBUTES));
    String bytes = new String(Base64.getDecoder().decode(sealed), StandardCharsets.ISO_8859_1);
    assertFalse(bytes.contains("text-of-a-token"));
    for (String other : List.of("id2", Tickets.of("id"), Tickets.keyOfSession("id"))) {
      assertThrows(IOException.class, () -> Seal.open(other, sealed));
    }
  }

  @Test
  public void eachDamageIsDetected() throws IOException {
    byte[] whole = Base64.getDecoder().decode(Seal.close("id", ATTRIBUTES));
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        String text = Base64.getEncoder().encodeToString(damaged);
        assertThrows(IOException.class, () -> Seal.open("id", text));
      }
    }
    assertThrows(IOException.class, () -> Seal.open("id", "not Base64"));
  }

  @Test
  public void noOtherTypeIsWrittenOrCreated() {
    List<Object> endless = new ArrayList<>();
    endless.add(endless);
    StringBuilder other = new StringBuilder();
    for (Object value : List.of(other, List.of(other), Map.of(1, "one"), String.class, endless)) {
      assertTrue(AttributeJson.obstacle(value).isPresent());
    }
    for (String json :
        List.of(
            "['java.lang.StringBuilder', 'text']",
            "['list', [['java.io.File', 'text']]]",
            "['org.pac4j.oidc.profile.AbsentProfile', ['map', {}]]",
            "['java.util.Date', 'text']",
            "['map']",
            "{}")) {
      JsonElement parsed = new Gson().fromJson(json, JsonElement.class);
      assertThrows(json, IOException.class, () -> AttributeJson.value(parsed));
    }
  }
}
