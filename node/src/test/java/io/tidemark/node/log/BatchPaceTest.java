package io.tidemark.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BatchPaceTest {

  @ParameterizedTest
  @CsvSource({"64, 1, 2", "64, 4, 8", "64, 200, 12", "64, -3600000, 2", "4, 200, 2"})
  void onlyABusyNodeWithASlowLogWaitsLonger(int callers, long entryMillis, long waitMillis) {
    BatchPace pace = new BatchPace();
    pace.queued(callers);
    pace.sent(callers);
    pace.returned(callers, entryMillis);

    assertEquals(waitMillis, pace.waitMillis());
  }
}
