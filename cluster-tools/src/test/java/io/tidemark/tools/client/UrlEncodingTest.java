package io.tidemark.tools.client;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.server.FakeNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlEncodingTest {

  @ParameterizedTest
  @CsvSource({
    "events, person, /v1/events/persons/a%20b%2Bc",
    "node, drain, /v1/cluster/members/a%20b%2Bc/drain",
    "node, undrain, /v1/cluster/members/a%20b%2Bc/undrain",
    "snapshot, take, /v1/cluster/members/a%20b%2Bc/snapshot"
  })
  void aSpaceInAPathIsNotSentAsAPlusSign(String group, String command, String path) {
    try (FakeNode node = FakeNode.answering(404, "{}")) {
      run(group, command, "a b+c", "--endpoints", node.url());
      assertEquals(path, node.calls().getFirst().split(" ", -1)[1]);
    }
  }

  @Test
  void argumentsStayWithinTheirSegmentOrParameter() {
    assertEquals(
        "/v1/cluster/members/a%20b%2F%3F?configuration_index=7&tenant=c+d%26%2B",
        MemberCalls.remove("a b/?", 7).forTenant("c d&+").path());
  }
}
