package io.tidemark.tools.namespace;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SeriesCommandsTest {

  private static CommandRun runAt(FakeNode node, String line) {
    return run((line + " --endpoints " + node.url()).split(" "));
  }

  @Test
  void severalSeriesGetTheirNumbersInOneRequest() {
    try (FakeNode node = FakeNode.answering(200, "{\"ids\":[\"4\",\"1\"]}")) {
      String generate = "generate --namespace chat --series a,b --series c";
      assertEquals(new CommandRun(0, "4\n1\n", ""), runAt(node, generate));
      assertTrue(runAt(node, generate + " -n 2").err().contains("only for one series"));
      assertEquals(
          List.of(
              "POST /v1/generate application/json"
                  + " {\"namespace\":\"chat\",\"series\":[\"a,b\",\"c\"]}"),
          node.calls());
    }
  }

  @Test
  void theLastNumbersArePrintedInTheGivenOrder() {
    String values =
        """
        {"series":[{"name":"b","last":"42"},{"name":"a","last":null}]}\
        """;
    try (FakeNode node = FakeNode.answering(200, values)) {
      assertEquals(
          new CommandRun(0, "b\t42\na\t-\n", ""), runAt(node, "series get chat b a -o plain"));
      assertEquals(2, runAt(node, "series get chat").exit());
      assertEquals(
          List.of(
              "POST /v1/namespaces/chat/series/read application/json {\"series\":[\"b\",\"a\"]}"),
          node.calls());
    }
  }

  @Test
  void theNamesToDeleteStayOutOfThePath() {
    try (FakeNode node = FakeNode.answering(200, "{\"deleted\":1}")) {
      assertEquals(0, runAt(node, "series delete chat .. a/b").exit());
      assertEquals(
          List.of(
              "POST /v1/namespaces/chat/series/delete application/json"
                  + " {\"series\":[\"..\",\"a/b\"]}"),
          node.calls());
    }
  }

  @Test
  void bothGroupsListTheSeries() {
    String page =
        """
        {"series":[{"series":"a","last_id":"2","next_id":"3"}]}\
        """;
    try (FakeNode node = FakeNode.answering(200, page)) {
      for (String command : List.of("series list", "namespace series")) {
        assertEquals("a\t-\t2\t3\n", runAt(node, command + " chat -o plain").out());
      }
    }
  }
}
