package io.tidemark.tools.ids;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decoding IDs and previewing rules, against a fake node. */
final class DecodeCommandTest {
  private static final String READING =
      """
      {"id":"A/1","ambiguous":false,"kind":"sequence","value":"1","check":"valid"}\
      """;

  @Test
  void decodePrintsOneFieldPerLine() {
    try (FakeNode node = FakeNode.answering(200, READING)) {
      CommandRun result = run("decode", "A/1", "--namespace", "orders", "--endpoints", node.url());

      assertEquals(0, result.exit(), result.err());
      assertTrue(result.out().contains("check      valid"), result.out());
      assertEquals(
          List.of("POST /v1/ids/decode application/json {\"id\":\"A/1\",\"namespace\":\"orders\"}"),
          node.calls());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-GzQz4i42TSQssQ985uA7",
        "--zQz4i42TSQssQ985uA7",
        "-hGzQz4i42TSQssQ985uA", // not the help
        "-oGzQz4i42TSQssQ985uA", // not an output format
        "-e=Qz4i42TSQssQ985uA7",
        "-1",
        "-"
      })
  void anIdMayBeginWithADash(String id) {
    try (FakeNode node = FakeNode.answering(200, READING)) {
      String request = "POST /v1/ids/decode application/json {\"id\":\"%s\"}".formatted(id);
      for (List<String> line :
          List.of(
              List.of("decode", id, "-o", "json", "--endpoints", node.url()),
              List.of("decode", "-ojson", "--endpoints=" + node.url(), id),
              List.of("decode", "--endpoints", node.url(), "--", id))) {
        CommandRun result = run(line.toArray(String[]::new));
        assertEquals(0, result.exit(), result.err());
      }
      assertEquals(List.of(request, request, request), node.calls());
    }
  }

  @Test
  void aMistypedOptionIsNotTakenAsAnId() {
    assertUsageError("Unknown option: '--namspace'", "decode", "A-1", "--namspace");
    assertUsageError("Unknown option: '-x'", "decode", "-GzQz4i42TSQssQ985uA7", "-x");
    for (String option : List.of("--namspace=orders", "-x")) {
      assertUsageError("Missing required parameter: 'ID'", "decode", option);
    }
    assertTrue(run("decode", "-h").out().contains("put it after --"));
  }

  private static void assertUsageError(String detail, String... arguments) {
    CommandRun result = run(arguments);
    assertEquals(2, result.exit(), result.out());
    assertTrue(result.err().contains(detail), result.err());
  }

  @Test
  void decodeReportsAnInvalidId() {
    String problem = "{\"status\":422,\"detail\":\"'x' has the form of no kind of ID\"}";
    try (FakeNode node = FakeNode.answering(422, problem)) {
      CommandRun result = run("decode", "x", "--endpoints", node.url());

      assertTrue(result.exit() != 0);
      assertTrue(result.err().contains("has the form of no kind of ID"), result.err());
    }
  }

  @Test
  void previewSendsTheFieldsOfTheRule() {
    try (FakeNode node = FakeNode.answering(200, "{\"name\":\"new\",\"examples\":[\"A-1\"]}")) {
      CommandRun result =
          run(
              "namespace",
              "preview",
              "new",
              "kind=sequence",
              "template=A-{seq}",
              "-o",
              "plain",
              "--endpoints",
              node.url());

      assertEquals("name\tnew\nexamples\t[\"A-1\"]\n", result.out(), result.err());
      assertEquals(
          List.of(
              "POST /v1/namespaces/new/preview application/json"
                  + " {\"kind\":\"sequence\",\"template\":\"A-{seq}\"}"),
          node.calls());
    }
  }

  @Test
  void aDamagedArgumentIsAUsageError() {
    CommandRun run = CommandRun.run("decode", "M\ufffdller");
    assertEquals(2, run.exit());
    assertTrue(run.err().contains("convert it to UTF-8"), run.err());
  }
}
