package io.tidemark.tools.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import org.junit.jupiter.api.Test;

final class ApiKeyNamesCommandTest {

  @Test
  void everyKeyGetsARowWhetherOrNotItHasAName() {
    try (FakeNode node =
        FakeNode.answering(
            200, "{\"principals\":[{\"principal\":\"key:a\",\"name\":\"Web shop\"}]}")) {
      assertEquals(
          "PRINCIPAL  NAME\nkey:a      Web shop\nkey:b      -\n",
          CommandRun.run("key", "names", "a", "key:b", "--endpoints", node.url()).out());
      assertEquals(
          "GET /v1/principals?principal=key%3Aa&principal=key%3Ab application/json",
          node.calls().getFirst());
    }
  }
}
