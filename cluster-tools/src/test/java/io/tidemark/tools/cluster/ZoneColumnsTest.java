package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Zones and issuers in the commands that list nodes. */
final class ZoneColumnsTest {
  private static final String CLUSTER =
      """
      {"leader":"n1","members":[
       {"name":"n1","role":"voter","state":"up","raft_role":"leader","raft_address":"h1:7400","http_address":"h1:8080","lag":0,"zone":"a"},
       {"name":"n2","role":"voter","state":"up","raft_role":"follower","raft_address":"h2:7400","http_address":"h2:8080","lag":0}],
       "issuers":[{"name":"i1","incarnation":14,"http_address":"h3:8080","zone":"b","version":"1.2.3",
        "started_at":"2026-11-22T10:00:00.123Z","lease_expires_at":"2026-11-22T10:05:00Z"}]}
      """;

  @Test
  void theStatusShowsZonesAndIssuers() {
    assertEquals(
        """
        NODE  ROLE   LEADER  TERM  COMMIT  APPLIED  LAG  RAFT     HTTP     VERSION  HEALTH  ZONE
        n1    voter  -       -     -       -        0    h1:7400  h1:8080  -        ok      a
        n2    voter  -       -     -       -        0    h2:7400  h2:8080  -        ok      -

        ISSUER  INCARNATION  HTTP     VERSION  STARTED               ZONE
        i1      14           h3:8080  1.2.3    2026-11-22T10:00:00Z  b
        """,
        output("cluster", "status", "table"));
  }

  @Test
  void plainStatusStillHasOneLinePerMember() {
    assertEquals(
        List.of("n1", "n2"),
        output("cluster", "status", "plain").lines().map(line -> line.substring(0, 2)).toList());
  }

  @Test
  void theMemberListShowsZones() {
    assertEquals(
        """
        NODE  ROLE   STATE  LAG  RAFT     HTTP     ZONE
        n1    voter  up     0    h1:7400  h1:8080  a
        n2    voter  up     0    h2:7400  h2:8080  -
        """,
        output("member", "list", "table"));
  }

  private static String output(String group, String command, String format) {
    try (FakeNode node = FakeNode.answering(200, CLUSTER)) {
      CommandRun run = CommandRun.run(group, command, "-o", format, "--endpoints", node.url());
      assertEquals(0, run.exit(), run::toString);
      return run.out();
    }
  }
}
