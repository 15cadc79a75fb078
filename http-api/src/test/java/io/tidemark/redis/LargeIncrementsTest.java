package io.tidemark.redis;

import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.service.request.Problem;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large {@code INCRBY} commands on a busy node. */
final class LargeIncrementsTest {
  @AutoClose private final ObservedNode node = new ObservedNode();

  /** After the setup, the clock advances by one step whenever it is read. */
  @ParameterizedTest
  @CsvSource({"PT0.3S, .*reached", "PT5S, -TRYAGAIN overloaded: .*"})
  void theSecondWaitsForItsTurnAndIsRefusedIfThatIsLate(Duration step, String second) {
    AtomicLong nanos = new AtomicLong();
    AtomicLong stepNanos = new AtomicLong();
    try (TestConnection redis = new TestConnection(node, () -> nanos.addAndGet(stepNanos.get()))) {
      redis.expect("INCR a => :1");
      redis.expect("INCRBY a 1 => :2");
      stepNanos.set(step.toNanos());
      // Every command that reaches the node now ends at once, whatever the node holds.
      node.problem = Problem.refused(Problem.Code.STATE_FULL, "reached");
      redis.expect(
          """
          INCRBY a 200 => .*reached
          INCRBY a 200 => %s
          SELECT 0 => +OK
          """
              .formatted(second));
    }
  }

  @Test
  void aLargeTransactionWithoutATurnIsRefusedAndTakesNoNumbers() {
    node.put("a", NamespaceRule.of(SequenceRule.DEFAULT));
    try (TestConnection redis = new TestConnection(node)) {
      redis.expect("INCR a => :1");
      redis.expect("INCR a => :2");
      redis.occupyTurns();
      redis.expect(
          """
          MULTI => +OK
          INCRBY a 200 => +QUEUED
          EXEC => .*TRYAGAIN overloaded: .*
          MULTI => +OK
          INCRBY a 100 => +QUEUED
          EXEC => [:102]
          """);
    }
  }
}
