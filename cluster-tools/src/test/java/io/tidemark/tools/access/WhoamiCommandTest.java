package io.tidemark.tools.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;

final class WhoamiCommandTest {

  private static final String CALLER =
      """
      {"principal":"key:a","name":"Web shop","tenant":"acme","access":"enforce","root":false,\
      "permissions":[{"permission":"issue","namespaces":["orders*","refunds"]}]}
      """;

  @Test
  void printsTheCallerAndItsPermissions() {
    try (FakeNode node = FakeNode.answering(200, CALLER)) {
      assertEquals(
          """
          key:a (Web shop) in tenant acme, access: enforce

          PERMISSION  NAMESPACES
          issue       orders*,refunds
          """,
          CommandRun.run("whoami", "--endpoints", node.url()).out());
      assertEquals(CALLER, CommandRun.run("whoami", "--endpoints", node.url(), "-o", "json").out());
    }
  }

  @Test
  void anAnonymousCallerLearnsWhatStillNeedsAKey() {
    String anonymous = "{\"tenant\":\"default\",\"access\":\"off\",\"permissions\":[]}";
    try (FakeNode node = FakeNode.answering(200, anonymous)) {
      String out = CommandRun.run("whoami", "--endpoints", node.url()).out();
      assertTrue(out.contains("still need a key") && out.contains("tidemark access report"), out);
    }
  }
}
