package io.tidemark.tools.ids;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code generate --ref} and {@code --key} against a fake node. */
final class GenerateDocumentTest {

  @Test
  void aCancelledDocumentIsPrintedAndFails() {
    try (FakeNode node = FakeNode.answering(200, "{\"id\":\"B-1\",\"state\":\"cancelled\"}")) {
      CommandRun run =
          run("generate", "--namespace=a", "--series=B", "--ref=r", "--endpoints", node.url());
      assertEquals(ExitCode.CONFLICT.code(), run.exit(), run.err());
      assertEquals("B-1\n", run.out());
      assertTrue(run.err().contains("is cancelled"), run.err());
      assertEquals(
          run.exit(), run("generate", "--ref=r", "-o", "json", "--endpoints", node.url()).exit());
      assertTrue(node.calls().getFirst().contains("\"series\":\"B\""), node.calls()::toString);
    }
  }

  @Test
  void anIssuedDocumentIsPrintedWithoutAWarning() {
    try (FakeNode node = FakeNode.answering(200, "{\"ids\":[\"1\"]}")) {
      CommandRun run = run("generate", "-n", "1", "--ref=r", "--endpoints", node.url());
      assertEquals("1\n", run.out());
      assertEquals("", run.err());
    }
  }

  @Test
  void aCreditNoteNamesItsInvoiceAndWarningsGoToStandardError() {
    try (FakeNode node = FakeNode.answering(200, "{\"id\":\"C-1\",\"warnings\":[\"look\"]}")) {
      CommandRun run =
          run(
              "generate",
              "--ref=r",
              "--corrects=7",
              "--corrects-namespace=a",
              "--endpoints",
              node.url());

      assertEquals(new CommandRun(0, "C-1\n", "warning: look\n"), run);
      assertTrue(
          node.calls().getFirst().contains("\"corrects\":\"7\",\"corrects_namespace\":\"a\""),
          node.calls()::toString);
    }
  }

  @Test
  void anApiKeyIsRefusedAsAnIdempotencyKey() {
    String secret = "b".repeat(43);
    String apiKey = "tmk_%s_%s_cccccc".formatted("a".repeat(16), secret);
    try (FakeNode node = FakeNode.answering(200, "{\"id\":\"1\"}")) {
      CommandRun refused = run("generate", "--key", apiKey, "--endpoints", node.url());
      assertEquals(2, refused.exit());
      assertTrue(refused.err().contains("--api-key-file"), refused.err());
      assertFalse(refused.err().contains(secret), refused.err());
      assertEquals(List.of(), node.calls());

      assertEquals(0, run("generate", "--key", "tmk_order_1", "--endpoints", node.url()).exit());
    }
  }
}
