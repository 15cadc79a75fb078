package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.sequence.Demand;
import io.tidemark.node.issue.sequence.DirectIncrement;
import io.tidemark.node.issue.sequence.RangeGenerator;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class IdGeneratorsTest {

  private final TestingNode node = new TestingNode();
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);

  private IdGenerator of(String name) {
    IdGenerator generator = generators.ofNamespace(key(name));
    if (generator == null) {
      throw new AssertionError("no generator for " + name);
    }
    return generator;
  }

  private void pass(long millis) {
    node.ticker.advanceMillis(millis);
    node.clock.stepMillis(millis);
  }

  /** Requested often enough that values are reserved in advance. */
  private IdGenerator busy(String name) {
    IdGenerator sequence = of(name);
    for (int request = 0; request < Demand.BUSY_REQUESTS; request++) {
      assertNotNull(id(node.issue(sequence, 1)));
    }
    return sequence;
  }

  /** Exhausts the held values of the namespace {@code range}, and makes the log unavailable. */
  private IdGenerator thatFailedToReserve() {
    node.put("range", SequenceRule.DEFAULT);
    IdGenerator sequence = busy("range");
    node.log.always(Fate.REFUSE);
    assertNotNull(sequence.tryIssue((int) sequence.remaining()));
    return sequence;
  }

  @Test
  void everyKindHasAGeneratorAndSequencesNeedANamespace() {
    for (Kind kind : List.of(Kind.UUID7, Kind.UUID4, Kind.ULID, Kind.SNOWFLAKE)) {
      IdGenerator generator = generators.ofKind(kind);
      assertNotNull(generator);
      assertEquals(kind, generator.kind());
      assertNotNull(id(node.issue(generator, 1)));
      node.put("of-" + kind.name().toLowerCase(Locale.ROOT), NamespaceRule.of(kind));
    }
    assertNull(generators.ofKind(Kind.SEQUENCE));
    for (String kind : List.of("uuid7", "uuid4", "ulid", "snowflake")) {
      assertNotNull(id(node.issue(of("of-" + kind), 1)));
    }
    node.put("range", SequenceRule.DEFAULT);
    node.put("monotonic", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    assertInstanceOf(RangeGenerator.class, of("range"));
    assertInstanceOf(DirectIncrement.class, of("monotonic"));
  }

  /** Happens when a snapshot without the namespace is installed at that moment. */
  @Test
  void aRuleReadBeforeTheStateWasReplacedIsNotUsed() {
    node.put("typed", NamespaceRule.of(Kind.UUID7));
    AtomicBoolean replaced = new AtomicBoolean();
    AtomicReference<IdGenerators> created = new AtomicReference<>();
    created.set(
        new IdGenerators(
            node.context,
            key -> {
              if (replaced.getAndSet(true)) {
                return null;
              }
              NamespaceRecord before = node.live(key);
              created.get().allChanged();
              return before;
            },
            TestingClock.START_MILLIS));
    assertNull(created.get().ofNamespace(key("typed")));
  }

  /** A node may lose the leader as soon as it has started. */
  @ParameterizedTest
  @EnumSource(
      names = {"SEQUENCE", "TYPEID", "TIMESTAMP"},
      mode = EnumSource.Mode.EXCLUDE)
  void builtInKindsAreReadyBeforeTheFirstRequest(Kind kind) {
    generators.replenish(true);
    node.log.always(Fate.REFUSE);
    assertNotNull(Objects.requireNonNull(generators.ofKind(kind)).tryIssue(10_000));
  }

  @Test
  void aFailedWorkerClaimAtStartupIsRetriedInTheBackground() {
    node.log.next(Fate.COMMIT, Fate.REFUSE, Fate.LOSE_REPLY);
    generators.replenish(true);
    assertEquals(2, node.context.failed().count());
    node.ticker.advanceMillis(25);
    generators.replenish(true);
    node.log.always(Fate.REFUSE);
    for (Kind kind : List.of(Kind.SNOWFLAKE, Kind.SNOWFLAKE53)) {
      assertNotNull(Objects.requireNonNull(generators.ofKind(kind)).tryIssue(1));
    }
  }

  /** The leader may be lost at any moment between two requests. */
  @ParameterizedTest
  @EnumSource(
      names = {"SEQUENCE", "TYPEID", "TIMESTAMP"},
      mode = EnumSource.Mode.EXCLUDE)
  void aRecentlyUsedKindIsKeptReadyInTheBackground(Kind kind) {
    IdGenerator generator = Objects.requireNonNull(generators.ofKind(kind));
    assertNotNull(id(node.issue(generator, 1)));
    long step = node.limits.get(Limit.WINDOW_AHEAD_MILLIS) / 4;
    for (long passed = 0; passed < node.limits.get(Limit.HOLD_MILLIS_MAX); passed += step) {
      pass(step);
      generators.replenish(true);
    }
    node.log.always(Fate.REFUSE);
    pass(step);
    assertNotNull(generator.tryIssue(10_000));
  }

  @Test
  void anIdleWindowIsLeftToExpire() {
    assertNotNull(id(node.issue(Objects.requireNonNull(generators.ofKind(Kind.SNOWFLAKE)), 1)));
    generators.replenish(true);
    long step = node.limits.get(Limit.WINDOW_AHEAD_MILLIS) / 4;
    for (long passed = 0; passed <= node.limits.get(Limit.HOLD_MILLIS_MAX); passed += step) {
      pass(step);
      generators.replenish(true);
    }
    int extended = node.log.submitted(WindowCommand.ExtendWindow.class).size();
    assertTrue(extended > 3);
    for (int i = 0; i < 10; i++) {
      pass(step);
      generators.replenish(true);
    }
    assertEquals(extended, node.log.submitted(WindowCommand.ExtendWindow.class).size());
  }

  /** Otherwise a rarely used generator would stay empty after a partition. */
  @Test
  void aFailedReservationIsRetriedInTheBackgroundOnceALeaderIsKnown() {
    IdGenerator sequence = thatFailedToReserve();
    IdGenerator snowflake = Objects.requireNonNull(generators.ofKind(Kind.SNOWFLAKE));
    assertNull(snowflake.tryIssue(1));
    node.log.loseLeader();
    node.ticker.advanceMillis(node.limits.get(Limit.LEADERLESS_MILLIS_MAX));
    node.log.always(Fate.COMMIT);

    generators.replenish(true);
    assertEquals(0, sequence.remaining());

    node.log.findLeader();
    node.ticker.advanceMillis(25);
    generators.replenish(true);
    assertTrue(sequence.remaining() > 0);
    assertNotNull(snowflake.tryIssue(1));
    int submitted = node.log.submitted(LineCommand.ReserveRange.class).size();
    node.ticker.advanceMillis(25);
    generators.replenish(true);
    assertEquals(submitted, node.log.submitted(LineCommand.ReserveRange.class).size());
  }

  /** However long there is no leader, only generators in use are tracked. */
  @Test
  void aDroppedGeneratorDoesNotReserveAgain() {
    IdGenerator sequence = thatFailedToReserve();
    assertEquals(1, node.context.failed().count());
    generators.dropHeld(key("range"));
    assertEquals(0, node.context.failed().count());
    node.ticker.advanceMillis(25);
    assertNull(sequence.tryIssue(1));
    assertEquals(0, node.context.failed().count());
  }

  /** A reservation that can't be retried yet is kept for later. */
  @Test
  void aFailedReservationIsRetriedOnlyAfterADelay() {
    IdGenerator sequence = thatFailedToReserve();
    node.log.always(Fate.COMMIT);
    generators.replenish(true);
    assertEquals(0, sequence.remaining());
    node.ticker.advanceMillis(25);
    generators.replenish(true);
    assertTrue(sequence.remaining() > 0);
  }

  @Test
  void anUnknownNamespaceHasNoGeneratorAndLeavesNothingBehind() {
    assertNull(generators.ofNamespace(key("nobody")));
    assertEquals(0, generators.inUse());
  }

  @Test
  void aRuleChangeDropsHeldValuesAndTheNextGeneratorUsesTheNewRule() {
    node.put("orders", SequenceRule.DEFAULT);
    IdGenerator before = busy("orders");
    long held = before.remaining();
    assertTrue(held > 0);
    node.put("orders", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 500, new RangeSize(100, 200)));
    generators.ruleChanged(key("orders"), 2);
    assertTrue(before.isDropped());
    IdGenerator after = of("orders");
    assertNotSame(before, after);
    assertEquals(Long.toString(6 + held), id(node.issue(after, 1)));
  }

  @Test
  void aGeneratorCreatedDuringARuleChangeIsDropped() throws InterruptedException {
    NamespaceRecord old = node.put("orders", SequenceRule.DEFAULT);
    CountDownLatch reading = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    IdGenerators slow =
        new IdGenerators(
            node.context,
            key -> {
              reading.countDown();
              TestingNode.await(goOn);
              return old;
            },
            0);
    CompletableFuture<@Nullable IdGenerator> created =
        TestingNode.later(() -> slow.ofNamespace(key("orders")));
    reading.await();
    CompletableFuture<Boolean> changed =
        TestingNode.later(() -> {
          slow.ruleChanged(key("orders"), 2);
          return true;
        });
    goOn.countDown();
    assertTrue(TestingNode.get(changed));
    IdGenerator generator = TestingNode.get(created);
    assertNotNull(generator);
    assertTrue(
        generator.isDropped(), "the rule was read before the change, so the change drops it");
    assertNotSame(generator, slow.ofNamespace(key("orders")));
  }

  @Test
  void puttingAnUnchangedRuleKeepsHeldValues() {
    node.put("orders", SequenceRule.DEFAULT);
    IdGenerator before = busy("orders");
    long generation = node.put("orders", SequenceRule.DEFAULT).generation();
    generators.ruleChanged(key("orders"), generation);
    assertSame(before, of("orders"));
    assertEquals("6", id(before.tryIssue(1)));
  }

  @Test
  void aStaleGeneratorIsReplacedOnce() {
    node.put("orders", SequenceRule.DEFAULT);
    IdGenerator stale = of("orders");
    generators.replaceStale(key("orders"), stale);
    IdGenerator fresh = of("orders");
    assertNotSame(stale, fresh);
    generators.replaceStale(key("orders"), stale);
    assertSame(fresh, of("orders"));
  }

  @Test
  void aSweepEvictsEmptyGeneratorsUnusedSinceTheLastSweep() {
    node.put("orders", SequenceRule.DEFAULT);
    node.put("events", NamespaceRule.of(Kind.UUID7));
    busy("orders");
    assertNotNull(id(node.issue(of("events"), 1)));
    generators.sweep();
    assertEquals(2, generators.inUse(), "both were used");
    generators.sweep();
    assertEquals(1, generators.inUse(), "a range is held");
    IdGenerator kept = of("orders");
    assertNotNull(kept.tryIssue((int) kept.remaining() - 1));
    generators.sweep();
    generators.sweep();
    generators.sweep();
    assertSame(kept, of("orders"), "a value is held");
  }

  /** The read that confirms the rules may also reveal that one was deleted. */
  @Test
  void afterALongPartitionADeletedRuleIssuesNothing() {
    node.put("tokens", NamespaceRule.of(Kind.UUID4));
    IdGenerator before = of("tokens");
    node.ticker.advanceMillis(2 * node.limits.get(Limit.HOLD_MILLIS_MAX));
    node.log.reads(() -> {
      generators.ruleChanged(key("tokens"), 2);
      return new ReplicatedLog.ReadPoint.Reached(new LogPosition(1, 9));
    });
    assertNull(before.tryIssue(1));
    assertEquals(Problem.Code.RANGE_EXHAUSTED, problem(node.issue(before, 1)).code());
    assertTrue(before.isDropped());
  }

  @Test
  void generatorsThatHoldNothingAreBoundedBetweenSweeps() {
    NamespaceRecord counter =
        node.put("counter", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    IdGenerators many = new IdGenerators(node.context, _ -> counter, 0);
    for (int i = 0; i < IdGenerators.CROWDED + 100; i++) {
      assertNotNull(many.ofNamespace(key("k" + i)));
    }
    assertTrue(many.inUse() < IdGenerators.CROWDED, many.inUse() + " generators");
  }

  /** Memory is bounded: beyond the limit, values are burned so that the node survives. */
  @Test
  void tooManyIdleGeneratorsAreEvictedEvenIfTheyHoldValues() {
    for (String name : List.of("one", "two", "three")) {
      node.put(name, SequenceRule.DEFAULT);
      busy(name);
    }
    generators.sweep(2);
    assertEquals(3, generators.inUse());
    generators.sweep(2);
    assertEquals(2, generators.inUse());
  }

  @Test
  void droppingAllSealsRangesReleasesTheWorkerAndIssuesNothingMore() {
    NamespaceRecord orders = node.put("orders", SequenceRule.DEFAULT);
    long held = busy("orders").remaining();
    IdGenerator uuids = generators.ofKind(Kind.UUID7);
    IdGenerator snowflakes = generators.ofKind(Kind.SNOWFLAKE);
    assertNotNull(uuids);
    assertNotNull(snowflakes);
    assertNotNull(id(node.issue(uuids, 1)));
    assertNotNull(id(node.issue(snowflakes, 1)));
    assertEquals(held, generators.sequenceValuesHeld());

    generators.drop();
    generators.drop();
    assertEquals(6, node.range(orders, 6).sealedEnd());
    assertEquals(1, node.log.submitted(WindowCommand.ReleaseWorker.class).size());
    assertNull(generators.ofNamespace(key("orders")));
    assertNull(uuids.tryIssue(1));
    assertEquals(Problem.Code.DRAINING, problem(node.issue(uuids, 1)).code());
    assertEquals(Problem.Code.DRAINING, problem(node.issue(snowflakes, 1)).code());
  }

  @Test
  void aGeneratorCreatedWhileAllAreDroppedIsDroppedToo() throws InterruptedException {
    NamespaceRecord orders = node.put("orders", SequenceRule.DEFAULT);
    CountDownLatch reading = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    IdGenerators late =
        new IdGenerators(
            node.context,
            (NamespaceKey key) -> {
              reading.countDown();
              TestingNode.await(goOn);
              return orders;
            },
            0);
    CompletableFuture<@Nullable IdGenerator> created =
        TestingNode.later(() -> late.ofNamespace(key("orders")));
    reading.await();
    CompletableFuture<Boolean> dropped =
        TestingNode.later(() -> {
          late.drop();
          return true;
        });
    await().until(late::isDropped);
    goOn.countDown();
    assertNull(TestingNode.get(created));
    assertTrue(TestingNode.get(dropped));
    assertEquals(0, late.inUse());
  }
}
