package io.tidemark.tools.client;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.server.command.RedactingStream;
import io.tidemark.tools.CommandRun;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands explain how to supply a key, and never print one. */
final class CredentialsTest {

  private static final String REFUSAL =
      "{\"code\":\"credentials_required\",\"detail\":\"this needs a key with permission x, sent as"
          + " Authorization: Bearer tmk_...\"}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "generate",
        "namespace list",
        "namespace put a kind=ulid",
        "namespace set a description=b",
        "tx commit a",
        "key create --role reader",
        "events list",
        "bench --duration 1 --warm-up 0 --connections 1 --rate 5"
      })
  void aMissingKeyIsExplained(String command) {
    try (FakeNode node = FakeNode.answering(401, REFUSAL)) {
      CommandRun run = run((command + " --endpoints " + node.url()).split(" ", -1));
      assertEquals(command.startsWith("bench") ? 1 : 4, run.exit(), run::toString);
      assertTrue(
          run.err()
              .contains(
                  "this needs a key with permission x; supply a key with --api-key-file FILE or"
                      + " TIDEMARK_API_KEY"),
          run::toString);
    }
  }

  @Test
  void aRejectedKeyIsExplained() {
    Endpoint endpoint = Endpoint.parse("node:8080").withApiKey("wrong");
    String body = "{\"code\":\"credentials_invalid\",\"detail\":\"the key has expired\"}";
    assertEquals(
        "the key has expired; check the key in --api-key-file, TIDEMARK_API_KEY_FILE or"
            + " TIDEMARK_API_KEY",
        new ApiResult.Response(endpoint, 401, body).why());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann:hunter2@URL", "ftp://ann:hunter2@URL", "http://ann:hunter2,x@URL"})
  void thePasswordOfAnEndpointIsNotShown(String endpoint) {
    try (FakeNode node = FakeNode.answering(500, "{}")) {
      String address = node.url().substring("http://".length());
      CommandRun run = run("generate", "--endpoints", endpoint.replace("URL", address));
      assertTrue(run.err().contains(address), run::toString);
      assertFalse(run.toString().contains("hunter2"), run::toString);
    }
  }

  @Test
  void aKeyThatIsWrittenInPiecesIsHidden() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream err = RedactingStream.around(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    err.print("größer\ntmk_0123456789abcdef_Sec");
    err.println("ret");
    err.print("prompt: ");
    err.flush();
    assertEquals(
        "größer\ntmk_0123456789abcdef_(hidden)\nprompt: ", bytes.toString(StandardCharsets.UTF_8));
  }

  @Test
  void onlyACallerWithoutAKeyIsToldHowToGetTheFirst() {
    Endpoint endpoint = Endpoint.parse("node:8080");
    String body = "{\"code\":\"not_allowed\",\"detail\":\"no\"}";
    String advice = new ApiResult.Response(endpoint, 403, body).why();
    assertTrue(advice.contains("--api-key-file") && advice.contains("access report"), advice);
    assertEquals("no", new ApiResult.Response(endpoint.withApiKey("a"), 403, body).why());
  }
}
