package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UpgradeCommandsTest {

  private static final String HALFWAY =
      """
      {"feature_level":5,"target_level":6,"rollback_possible":true,
       "obstacles":["n2 is not reachable, so start it or remove it"],
       "members":[
        {"name":"n1","role":"voter","state":"up","version":"0.2.0","supported_level":6,
         "mode":"manual","migrated":false},
        {"name":"n2","role":"listener","state":"down"}]}
      """;

  @Test
  void theStatusListsTheMembersAndTheObstacles() {
    try (FakeNode upgraded = FakeNode.answering(200, HALFWAY)) {
      String expected =
          """
          NODE  ROLE      STATE  VERSION  SUPPORTS  MODE    MIGRATED
          n1    voter     up     0.2.0    6         manual  no
          n2    listener  down   -        -         -       -

          Feature level 5 of 6. A rollback is still possible.
          Before finishing: n2 is not reachable, so start it or remove it.
          """;
      assertEquals(
          new CommandRun(0, expected, ""),
          CommandRun.run("upgrade", "status", "--endpoints", upgraded.url()));
    }
  }

  @Test
  void theStatusWarnsIfNoVoterHoldsTheLevel() {
    try (FakeNode node = FakeNode.answering(200, HALFWAY.replace("manual", "automatic"))) {
      String out = CommandRun.run("upgrade", "status", "--endpoints", node.url()).out();
      assertTrue(out.contains("No reachable voter has 'upgrade: manual'"), out);
    }
  }

  @Test
  void theFinishNeedsConsent() {
    try (FakeNode node = FakeNode.answering(200, "{\"previous_level\":5,\"feature_level\":6}")) {
      assertEquals(2, CommandRun.run("upgrade", "finish", "--endpoints", node.url()).exit());
      assertEquals(List.of(), node.calls());
      assertEquals(
          new CommandRun(0, "the upgrade is finished; the feature level rose from 5 to 6\n", ""),
          CommandRun.run("upgrade", "finish", "--yes", "--endpoints", node.url()));
      assertTrue(node.calls().getFirst().startsWith("POST /v1/cluster/upgrade/finish"));
    }
  }

  @Test
  void anUpgradeIsFinishedOnlyAtTheLevelOfThisVersion() {
    for (String[] command :
        List.of(new String[] {"status", "-o=table"}, new String[] {"finish", "--yes"})) {
      String rolledBack = outputAt(FeatureLevel.LATEST - 1, command);
      assertTrue(rolledBack.contains("No upgrade is in progress"), rolledBack);
      assertFalse(rolledBack.contains("finished"), rolledBack);
      assertTrue(outputAt(FeatureLevel.LATEST, command).contains("finished"));
    }
  }

  private static String outputAt(int level, String[] command) {
    String settled =
        """
        {"previous_level":%1$d,"feature_level":%1$d,"target_level":%1$d,"rollback_possible":false,
         "obstacles":[],"members":[]}
        """
            .formatted(level);
    try (FakeNode node = FakeNode.answering(200, settled)) {
      return CommandRun.run("upgrade", command[0], command[1], "--endpoints", node.url()).out();
    }
  }
}
