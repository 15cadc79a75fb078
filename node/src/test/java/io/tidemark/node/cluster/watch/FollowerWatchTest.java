package io.tidemark.node.cluster.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

final class FollowerWatchTest {

  private final Map<NodeName, Long> silentMillis = new HashMap<>();
  private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
  private final FollowerWatch watch =
      new FollowerWatch(
          () -> silentMillis,
          1_200,
          new EventRecordingLogger(new SubstituteLogger("test", events, false), events));

  @Test
  void aFollowerThatGoesAndReturnsCostsTwoLinesEachTime() {
    silentFor("n2", 100, 2_400);
    silentFor("n3", 100, 2_401, 5_000, 60_000, 100, 200, 3_000);
    assertEquals(List.of("WARN n3", "INFO n3", "WARN n3"), logged());
  }

  @Test
  void aRestartedAppenderIsNotAResponse() {
    silentFor("n3", 5_000, 1_200, 1_300, 5_000);
    assertEquals(List.of("WARN n3"), logged());
  }

  @Test
  void theEndOfLeadershipIsNotAReturnAndTheNextTermWarnsAgain() {
    silentFor("n3", 5_000);
    silentMillis.clear();
    watch.poll();
    silentFor("n3", 5_000);
    assertEquals(List.of("WARN n3", "WARN n3"), logged());
  }

  private void silentFor(String follower, long... readings) {
    for (long millis : readings) {
      silentMillis.put(new NodeName(follower), millis);
      watch.poll();
    }
  }

  private List<String> logged() {
    return events.stream().map(it -> it.getLevel() + " " + it.getArgumentArray()[0]).toList();
  }
}
