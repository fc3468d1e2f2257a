// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.apache.zeppelin.helium.Helium;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which Helium packages a server contributes to the cluster. */
public class ZeppelinHeliumTest {
  private static final String CLOCK = "{\"enabled\":{\"clock\":\"1\"}}";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final ZeppelinHelium helium = new ZeppelinHelium();

  @Test
  public void theFileOfTheServerIsContributed() throws IOException {
    helium.read(Files.writeString(folder.newFile().toPath(), CLOCK));
    assertEquals(Map.of(SettingKey.HELIUM, CLOCK), helium.all());
  }

  @Test
  public void aChangeOfAUserIsLeftToItsOwnCommit() throws IOException {
    helium.made(mock(Helium.class), "{}");
    helium.saved(CLOCK);
    assertEquals(Map.of(), helium.all());
  }
}
