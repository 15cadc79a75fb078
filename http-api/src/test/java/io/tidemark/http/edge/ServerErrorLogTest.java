package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerErrorLogTest {

  private final List<Runnable> afterASecond = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final ServerErrorLog log = new ServerErrorLog(afterASecond::add, lines::add);

  private void refuse(Code code, int times) {
    for (int i = 0; i < times; i++) {
      log.log(Problem.unavailable(code, "why"), "POST", "/generate", "r-" + i, null);
    }
  }

  private void advanceOneSecond() {
    List<Runnable> due = List.copyOf(afterASecond);
    afterASecond.clear();
    due.forEach(Runnable::run);
  }

  @Test
  void eachCodeIsRateLimitedAndSuppressedErrorsAreCounted() {
    refuse(Code.NO_QUORUM, 1_000);
    refuse(Code.DRAINING, 1);
    assertEquals(ServerErrorLog.LINES_MAX + 1, lines.size());
    assertEquals("refused POST /generate with 503 no_quorum: why", lines.getFirst());

    advanceOneSecond();
    assertEquals("refused 997 more requests with no_quorum within a second", lines.getLast());
    assertEquals(ServerErrorLog.LINES_MAX + 2, lines.size());
    assertEquals(List.of(), afterASecond, "nothing runs while nothing is refused");

    refuse(Code.NO_QUORUM, 1);
    assertEquals("refused POST /generate with 503 no_quorum: why", lines.getLast());
  }

  @Test
  void theNameOfASeriesIsHidden() {
    log.log(
        Problem.unavailable(Code.NO_QUORUM, "why"),
        "DELETE",
        "/v1/namespaces/a/series/ann",
        "r",
        null);

    assertEquals(
        List.of("refused DELETE /v1/namespaces/a/series/(hidden) with 503 no_quorum: why"), lines);
  }

  @Test
  void clientErrorsAndErrorsLoggedWithTheirCauseAreSkipped() {
    for (Code code : List.of(Code.SEQUENCE_EXHAUSTED, Code.RULE_FROZEN, Code.NAMESPACE_NOT_FOUND)) {
      assertFalse(ServerErrorLog.isServerError(code), code::name);
    }
    assertFalse(ServerErrorLog.isServerError(Problem.Code.INTERNAL_ERROR));
    for (Code code : List.of(Code.STATE_FULL, Code.OVERLOADED, Code.CLOCK_OUT_OF_BOUNDS)) {
      assertTrue(ServerErrorLog.isServerError(code), code::name);
    }
  }
}
