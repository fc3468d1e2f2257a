// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Map;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.junit.Test;

/** Which servers would write the copy to different places. */
public class ComparedSettingsTest {

  private static Map<String, String> location(String plugin, String bucket, String directory) {
    ZeppelinConfiguration zeppelin = mock(ZeppelinConfiguration.class);
    when(zeppelin.getString(ConfVars.ZEPPELIN_NOTEBOOK_STORAGE))
        .thenReturn("org.apache.zeppelin.notebook.repo." + plugin + "NotebookRepo");
    when(zeppelin.getString(ConfVars.ZEPPELIN_NOTEBOOK_S3_BUCKET)).thenReturn(bucket);
    when(zeppelin.getString(ConfVars.ZEPPELIN_NOTEBOOK_DIR)).thenReturn(directory);
    return ComparedSettings.location(zeppelin);
  }

  @Test
  public void onlyTheSettingsOfThePluginCount() {
    assertNotEquals(location("S3", "a", "/x"), location("S3", "b", "/x"));
    assertEquals(location("S3", "a", "/x"), location("S3", "a", "/y"));
    assertNotEquals(location("FileSystem", "a", "/x"), location("FileSystem", "a", "/y"));
    assertEquals(location("FileSystem", "a", "/x"), location("FileSystem", "b", "/x"));
  }
}
