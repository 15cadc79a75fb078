package io.tidemark.tools.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
}
