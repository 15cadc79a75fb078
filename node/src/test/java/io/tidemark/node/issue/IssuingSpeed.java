package io.tidemark.node.issue;

import com.sun.management.ThreadMXBean;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.SecureRandomBits;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Measures the CPU time and allocation of issuing each kind from memory, with real clocks and a log
 * that commits immediately. Its name keeps it out of the regular build; run it with {@code
 * -Dtest=IssuingSpeed}.
 */
final class IssuingSpeed {

  private static final int IDS_PER_ROUND = 500_000;
  private static final int ROUNDS = 4;
  private static final long WAIT_NANOS_MAX = 10_000_000_000L;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @Test
  void measure() {
    int threads = Integer.getInteger("tidemark.speed.threads", 1);
    TestingNode node =
        new TestingNode(
            "n1", new FakeLog(new TestingTicker(), "n1"), new TestingTicker(), new TestingClock());
    IssuingContext base = node.context;
    IssuingContext real =
        new IssuingContext(
            base.incarnation(),
            base.instanceField(),
            base.proposer(),
            base.counters(),
            base.leaderTracker(),
            base.faults(),
            base.limits(),
            base.applied(),
            base.shares(),
            base.disk(),
            new Confirmation(
                deadline -> null, System::nanoTime, base.limits().get(Limit.HOLD_MILLIS_MAX)),
            System::nanoTime,
            InstantSource.system(),
            base.printing(),
            new PeriodClock(
                base.applied()::replicatedMillis,
                System::nanoTime,
                InstantSource.system(),
                base.limits()),
            () -> ThreadLocalRandom.current().nextLong(),
            new SecureRandomBits(),
            base.failed(),
            base.metrics());
    node.clock.stepMillis(System.currentTimeMillis() - node.clock.millis());
    node.outcomeOf(new TimeCommand.AcceptStep(node.clock.millis()));
    IdGenerators generators = new IdGenerators(real, node::live, TestingClock.START_MILLIS);
    node.put(
        "orders",
        SequenceRule.plain(
            SequenceRule.DEFAULT.mode(),
            1,
            1,
            SequenceRule.VALUE_MAX,
            new RangeSize(100, 10_000_000)));
    for (Kind kind : Kind.values()) {
      if (kind.isBuiltIn()) {
        measure(kind.name(), generators.ofKind(kind), threads);
      }
    }
    node.put("users", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("user")));
    node.put("short", NamespaceRule.of(Kind.UUID7, new Form.Rendered(UuidRendering.BASE58)));
    measure("TYPEID", generators.ofNamespace(TestingNode.key("users")), threads);
    measure("BASE58", generators.ofNamespace(TestingNode.key("short")), threads);
    measure("SEQUENCE", generators.ofNamespace(TestingNode.key("orders")), threads);
  }

  private static void measure(String name, @Nullable IdGenerator generator, int threads) {
    if (generator == null) {
      throw new AssertionError("no generator of " + name);
    }
    for (int round = 1; round <= ROUNDS; round++) {
      List<CompletableFuture<Cost>> runs =
          IntStream.range(0, threads)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(() -> run(generator), Thread.ofPlatform()::start))
              .toList();
      Cost total = new Cost(0, 0, 0);
      for (CompletableFuture<Cost> run : runs) {
        total = total.plus(run.join());
      }
      double ids = (double) IDS_PER_ROUND * threads;
      System.out.printf(
          "%-10s round %d: %.0f ns, %.0f bytes an ID; %.4f %% not held at first%n",
          name, round, total.nanos() / ids, total.bytes() / ids, 100 * total.missed() / ids);
    }
  }

  private record Cost(long nanos, long bytes, long missed) {
    Cost plus(Cost other) {
      return new Cost(nanos + other.nanos, bytes + other.bytes, missed + other.missed);
    }
  }

  private static Cost run(IdGenerator generator) {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    long nanos = THREADS.getCurrentThreadCpuTime();
    long missed = 0;
    for (int issued = 0; issued < IDS_PER_ROUND; issued++) {
      if (generator.tryIssue(1) == null) {
        missed++;
        // Only the blocking path confirms the rules, and reserves a sequence's first range.
        TestingNode.id(generator.issue(1, System.nanoTime() + WAIT_NANOS_MAX));
      }
    }
    return new Cost(
        THREADS.getCurrentThreadCpuTime() - nanos,
        THREADS.getCurrentThreadAllocatedBytes() - bytes,
        missed);
  }
}
