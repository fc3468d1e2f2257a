// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.junit.Test;

/** Servers of other releases read and write the same records. */
public class RunCodecsTest {
  private static final String RUN =
      "{'id':'r','noteId':'n','user':'ann','trigger':'SCHEDULE','dueMillis':1,'startMillis':2,"
          + "'endMillis':3,'server':'a:1','continuedOn':['b:1'],'position':4,'count':5,"
          + "'outcome':'FAILED','failedParagraph':'p','error':'<a> = \\'é\\'\\n','attempt':6";

  private static EntryValue stored(String json, String flag) {
    return EntryValue.lock(new LockEntry(json.replace('\'', '"'), flag));
  }

  private static <V> V unchanged(ValueCodec<V> codec, String json, String flag) {
    V value = codec.decode(stored(json, flag));
    assertEquals(stored(json, flag), codec.encode(value));
    return value;
  }

  @Test
  public void aRunKeepsItsBytes() {
    assertEquals("<a> = \"é\"\n", unchanged(RunCodecs.RUN, RUN + "}", "").error());
    assertEquals("w", unchanged(RunCodecs.RUN, RUN + ",'warning':'w'}", "").warning());
  }

  @Test
  public void aStateKeepsItsBytes() {
    String json =
        "{'run':"
            + RUN
            + "},'driver':'d','roles':['z','a'],'parameters':'x','isolation':'i','sent':'p',"
            + "'started':'s','mark':'m','epochs':{'z':7,'a':8},'managers':{'z':'s1'},"
            + "'hosts':{'z':'h'},'parts':{'z/p':9},'needed':{'z/p':'z'},"
            + "'restarts':false,'ageMillis':10}";
    assertFalse(unchanged(RunCodecs.STATE, json, "").cancelled);
    assertTrue(unchanged(RunCodecs.STATE, json, "cancelled").cancelled);
  }

  @Test
  public void membersThatAnEarlierReleaseLacksHaveTheirInitialValues() {
    RunState state =
        RunCodecs.STATE.decode(
            stored("{'run':" + RUN + "},'certain':true,'savesOwnValues':true}", ""));
    assertNull(state.mark);
    assertEquals(RunCodecs.STATE.encode(new RunState(state.run)), RunCodecs.STATE.encode(state));
  }

  @Test
  public void aPlanKeepsItsBytes() {
    String json = "{'paragraphs':['p'],'finished':[],'goesOn':true,'restarts':2,'setup':'s'";
    assertEquals(Optional.empty(), unchanged(RunCodecs.PLAN, json + "}", "").timeoutMillis());
    assertEquals(
        Optional.of(0L),
        unchanged(RunCodecs.PLAN, json + ",'timeoutMillis':0}", "").timeoutMillis());
  }
}
