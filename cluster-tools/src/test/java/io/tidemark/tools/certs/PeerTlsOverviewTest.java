package io.tidemark.tools.certs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

/** Tests how the status and check commands report TLS between nodes. */
public final class PeerTlsOverviewTest {

  /** Returns a cluster of two members, whose modes are given as JSON. */
  private static String cluster(String first, String second, Instant end) {
    return """
    {"leader":"n1","millis":1,"members":[
     {"name":"n1","role":"voter","state":"up","peer_tls":%s,"peer_certificate_ends":"%s"},
     {"name":"n2","role":"voter","state":"up","peer_tls":%s,"peer_certificate_ends":null}]}
    """
        .formatted(first, end, second);
  }

  private static CommandRun run(String cluster, String... command) {
    try (FakeNode node = FakeNode.answering(200, cluster)) {
      return CommandRun.run(command[0], command[1], "--endpoints", node.url());
    }
  }

  private static Instant inDays(int days) {
    return Instant.now().plus(days, ChronoUnit.DAYS).plusSeconds(60);
  }

  private static String status(String first, String second) {
    CommandRun run = run(cluster(first, second, inDays(100)), "cluster", "status");
    assertEquals(0, run.exit(), run.err());
    return run.out();
  }

  @Test
  void theStatusShowsTheStepOfEachMemberAndTheNextOne() {
    String accepting = status("\"accept\"", "\"accept\"");
    assertTrue(accepting.lines().findFirst().orElseThrow().endsWith("HEALTH  PEER TLS"), accepting);
    assertTrue(
        accepting.endsWith("all nodes have peer_tls.mode 'accept': 'prefer' may be next\n"),
        accepting);
    String mixed = status("\"prefer\"", "\"accept\"");
    assertTrue(mixed.endsWith("bring all nodes to the same one before you go on\n"), mixed);
    String silent = status("\"prefer\"", "null");
    assertTrue(silent.endsWith("mode of n2 is not known: don't go on before it is 'prefer'\n"));
  }

  @Test
  void theStatusIsQuietBeforeAndAfterTheMigration() {
    assertEquals(3, status("\"required\"", "\"required\"").lines().count());
    String off = status("\"off\"", "\"off\"");
    assertEquals(3, off.lines().count());
    assertTrue(off.lines().findFirst().orElseThrow().endsWith("HEALTH"), off);
  }

  @Test
  void aCertificateThatExpiresWithinAMonthCausesAWarning() {
    String soon = cluster("\"required\"", "\"required\"", inDays(12));
    CommandRun status = run(soon, "cluster", "status");
    assertEquals(0, status.exit());
    assertTrue(
        status.out().contains("n1: its certificate for peers ends in 12 d, at "), status.out());
    CommandRun check = run(soon, "check", "quorum");
    assertEquals(1, check.exit());
    assertTrue(check.out().contains("The peer certificate of n1 ends in 12 d"), check.out());

    String ended = cluster("\"required\"", "\"required\"", inDays(-1));
    assertTrue(
        run(ended, "cluster", "status").out().contains("n1: its certificate for peers ended"));
    assertEquals(1, run(ended, "check", "quorum").exit());
    String later = cluster("\"required\"", "\"required\"", inDays(31));
    assertEquals(0, run(later, "check", "quorum").exit());
  }
}
