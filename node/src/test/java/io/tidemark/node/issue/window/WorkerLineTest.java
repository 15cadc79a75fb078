package io.tidemark.node.issue.window;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.TestingCluster;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WorkerLineTest {

  /** Only two worker numbers, so that they run out quickly. */
  private static final SnowflakeLayout TWO_WORKERS =
      new SnowflakeLayout(SnowflakeLayout.EPOCH_DEFAULT_MILLIS, 1, 50 - 2, 1, 14);

  private final TestingCluster cluster = new TestingCluster();

  private static WorkerLine line(TestingNode on) {
    return new WorkerLine(on.context, WorkerClass.of(TWO_WORKERS), null);
  }

  private static List<Long> issue(TestingNode on, WorkerLine line, int count) {
    SnowflakeGenerator generator =
        new SnowflakeGenerator(Kind.SNOWFLAKE, TWO_WORKERS, line, on.context);
    return ids(on.issue(generator, count)).stream().map(Long::parseLong).toList();
  }

  private static Problem failure(TestingNode on, WorkerLine line) {
    return problem(
        on.issue(new SnowflakeGenerator(Kind.SNOWFLAKE, TWO_WORKERS, line, on.context), 1));
  }

  private static int workerOf(long id) {
    return TWO_WORKERS.worker(id);
  }

  private static long millisOf(long id) {
    return TWO_WORKERS.millisAt(TWO_WORKERS.tick(id));
  }

  private WorkerRecord stored(int number) {
    WorkerKey key = new WorkerKey(new WorkerClass(TWO_WORKERS.timeUnitMillis(), 1), number);
    WorkerRecord record =
        cluster.node(1).log.store().read(view -> view.table(WorkerRecord.TABLE).get(key));
    if (record == null) {
      throw new AssertionError("worker %d was never claimed".formatted(number));
    }
    return record;
  }

  @Test
  void aNumberIsClaimedWhenItIsFirstNeededAndStampsOnlyInItsWindow() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    assertEquals(List.of(), node.log.submitted(WindowCommand.ClaimWorker.class));
    List<Long> ids = issue(node, line, 1_000);
    TimeWindow window = stored(0).window();
    for (long id : ids) {
      assertEquals(0, workerOf(id));
      assertTrue(millisOf(id) >= window.startMillis() && millisOf(id) < window.endMillis());
    }
    assertEquals(ids.stream().sorted().distinct().toList(), ids);
  }

  @Test
  void nothingIsStampedBeforeTheClaimIsCommitted() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    node.log.next(Fate.HOLD);
    assertNull(line.take(TWO_WORKERS, 1));
    assertNull(line.take(TWO_WORKERS, 1));
    node.log.release(0);
    assertNotNull(line.take(TWO_WORKERS, 1));
  }

  @Test
  void aClaimWhoseReplyWasLostReturnsTheSameNumber() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    node.log.next(Fate.LOSE_REPLY, Fate.LOSE_ENTRY);
    assertNull(line.take(TWO_WORKERS, 1));
    cluster.ticker.advanceMillis(25);
    assertNull(line.take(TWO_WORKERS, 1));
    cluster.ticker.advanceMillis(25);
    assertEquals(0, workerOf(issue(node, line, 1).getFirst()));
    node.log.commitLate();
    assertEquals(1, workerOf(issue(cluster.node(2), line(cluster.node(2)), 1).getFirst()));
  }

  @Test
  void runningOutOfWorkerNumbersIsATemporaryError() {
    issue(cluster.node(1), line(cluster.node(1)), 1);
    issue(cluster.node(2), line(cluster.node(2)), 1);
    Problem problem = failure(cluster.node(3), line(cluster.node(3)));
    assertEquals(Problem.Code.WORKERS_EXHAUSTED, problem.code());
    assertTrue(problem.retryable());
  }

  @Test
  void aNumberTakenByAnotherNodeIsReplacedByANewClaim() {
    TestingNode cutOff = cluster.node(1);
    WorkerLine first = line(cutOff);
    Set<Long> issued = new HashSet<>(issue(cutOff, first, 100));
    assertEquals(0, workerOf(issued.iterator().next()));
    WorkerLine second = line(cluster.node(2));
    assertTrue(issued.addAll(issue(cluster.node(2), second, 100)));

    cutOff.log.always(Fate.LOSE_ENTRY);
    cluster.passMillis(10_000);
    assertNotNull(first.take(TWO_WORKERS, 100), "the window is still valid");
    cluster.passMillis(12_000);
    assertNull(first.take(TWO_WORKERS, 1));

    WorkerLine third = line(cluster.node(3));
    List<Long> taken = issue(cluster.node(3), third, 100);
    assertEquals(0, workerOf(taken.getFirst()));
    taken.forEach(id -> assertTrue(issued.add(id), "issued twice: " + id));

    cluster.passMillis(40_123);
    cutOff.log.always(Fate.COMMIT);
    List<Long> back = issue(cutOff, first, 100);
    WorkerRecord owned = stored(workerOf(back.getFirst()));
    assertEquals(cutOff.context.incarnation(), owned.owner());
    assertTrue(millisOf(back.getFirst()) >= owned.window().startMillis());
    back.forEach(id -> assertTrue(issued.add(id), "issued twice: " + id));
    assertEquals(List.of(), cutOff.faults.causes());
  }

  @Test
  void aClockSteppedBackYieldsNoEarlierSnowflake() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    long last = issue(node, line, 10).getLast();
    node.clock.stepMillis(-3_600_000);
    for (int i = 0; i < 30; i++) {
      cluster.passMillis(5_000);
      long next = issue(node, line, 1).getFirst();
      assertTrue(next > last, "%d after %d".formatted(next, last));
      last = next;
    }
  }

  @Test
  void aNodeWithAFastClockStampsTheMajoritysTime() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    node.clock.stepMillis(90_000);
    line.warmUp();
    assertNull(line.take(TWO_WORKERS, 1), "replicated time may be old");
    cluster.passMillis(1_500);
    for (int i = 0; i < 40; i++) {
      assertEquals(cluster.node(2).clock.millis(), millisOf(issue(node, line, 1).getFirst()));
      cluster.passMillis(5_000);
    }
  }

  @Test
  void aStepOfAMajoritysClocksFailsNoClaim() {
    TestingNode alone = new TestingNode();
    alone.clock.stepMillis(3_600_000);
    assertEquals(alone.clock.millis(), millisOf(issue(alone, line(alone), 1).getFirst()));
  }

  /** Stamps the last tick of a window that ends 50 s ahead, then corrects the clock. */
  private long stampFarAheadAndCorrectTheClock(TestingNode node, WorkerLine line) {
    cluster.ticker.advanceMillis(50_000); // The node trusts a clock that gains this much.
    node.clock.stepMillis(30_000);
    issue(node, line, 1);
    node.clock.stepMillis(stored(0).window().endMillis() - 1 - node.context.wall().millis());
    long last = issue(node, line, 10_000).getLast();
    node.clock.stepMillis(TestingClock.START_MILLIS - node.context.wall().millis());
    return last;
  }

  @Test
  void aWindowThatACorrectedClockUsedUpIsExtended() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    long last = stampFarAheadAndCorrectTheClock(node, line);
    long end = stored(0).window().endMillis();

    cluster.passMillis(1_000);
    List<Long> after = issue(node, line, 10_000);
    assertTrue(after.getFirst() > last, "%d after %d".formatted(after.getFirst(), last));
    assertEquals(end + 500, stored(0).window().endMillis());
  }

  @Test
  void aUsedUpWindowGrowsOnceIfTheReplyIsLost() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    long last = stampFarAheadAndCorrectTheClock(node, line);
    long end = stored(0).window().endMillis();

    cluster.passMillis(1_000);
    node.log.next(Fate.LOSE_REPLY);
    while (line.take(TWO_WORKERS, 1) != null) {
      assertEquals(end, stored(0).window().endMillis());
    }
    assertEquals(end + 500, stored(0).window().endMillis());
    assertNull(line.take(TWO_WORKERS, 1), "the node doesn't know of the extension");

    cluster.passMillis(1_000);
    assertTrue(issue(node, line, 1).getFirst() > last);
    assertEquals(end + 500, stored(0).window().endMillis());
    assertEquals(List.of(), node.faults.causes());
  }

  @Test
  void theNextOwnerStampsAfterAWindowThatGrewAheadOfACorrectedClock() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    stampFarAheadAndCorrectTheClock(node, line);
    cluster.passMillis(1_000);
    long last = issue(node, line, 10_000).getLast();
    node.log.always(Fate.LOSE_ENTRY);

    cluster.passMillis(40_000);
    assertEquals(1, workerOf(issue(cluster.node(2), line(cluster.node(2)), 1).getFirst()));
    TestingNode next = cluster.node(3);
    assertEquals(Problem.Code.WORKERS_EXHAUSTED, failure(next, line(next)).code());

    cluster.passMillis(15_000);
    long first = issue(next, line(next), 1).getFirst();
    assertEquals(0, workerOf(first));
    assertTrue(first > last, "%d after %d".formatted(first, last));
  }

  @Test
  void aUsedUpWindowStaysRenewableWhileReplicatedTimeStandsStill() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    stampFarAheadAndCorrectTheClock(node, line);
    cluster.nodes.forEach(each -> each.clock.stepMillis(-3_600_000));

    cluster.passMillis(30_000);
    issue(node, line, 10_000);
    long end = stored(0).window().endMillis();
    assertEquals(cluster.replicatedMillis() + 55_000, end);

    cluster.passMillis(node.limits.get(Limit.HOLD_MILLIS_MAX) + 1);
    issue(node, line, 1);
    assertTrue(stored(0).window().endMillis() > end);
  }

  @Test
  void droppingReleasesTheNumberAfterTheLastTimestamp() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    long last = issue(node, line, 1).getFirst();
    line.drop();
    WorkerRecord released = stored(0);
    assertEquals(IncarnationNumber.NONE, released.owner());
    assertEquals(millisOf(last) + 1, released.window().endMillis());
    assertNull(line.take(TWO_WORKERS, 1));
    assertEquals(Problem.Code.DRAINING, failure(node, line).code());
  }

  @Test
  void theNextOwnerStampsAfterAPredecessorThatRanAheadOfTheClock() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    issue(node, line, 1);
    Set<Long> issued = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      issued.addAll(
          issue(node, line, 10_000)); // 16,384 per millisecond, so it runs ahead of the clock.
    }
    issue(cluster.node(2), line(cluster.node(2)), 1);
    line.drop();
    cluster.passMillis(5);
    TestingNode next = cluster.node(3);
    assertEquals(Problem.Code.WORKERS_EXHAUSTED, failure(next, line(next)).code());
    cluster.passMillis(next.limits.get(Limit.CLOCK_REPORT_MILLIS));
    List<Long> after = issue(next, line(next), 10_000);
    assertEquals(0, workerOf(after.getFirst()));
    after.forEach(id -> assertTrue(issued.add(id), "issued twice: " + id));
  }

  @Test
  void anUnusedNumberIsReleasedWithItsWholeWindow() {
    TestingNode node = cluster.node(1);
    WorkerLine line = line(node);
    node.log.next(Fate.HOLD);
    assertNull(line.take(TWO_WORKERS, 1));
    node.log.release(0);
    line.drop();
    assertEquals(stored(0).window().startMillis(), stored(0).window().endMillis());
  }

  @Test
  void concurrentDropsReleaseOnceAndNeverBelowTheLastTimestamp() {
    for (int round = 0; round < 200; round++) {
      TestingCluster fresh = new TestingCluster();
      TestingNode node = fresh.node(1);
      WorkerLine line = line(node);
      issue(node, line, 1);
      List<CompletableFuture<Boolean>> drops =
          IntStream.range(0, 4)
              .mapToObj(i ->
                  TestingNode.later(() -> {
                    line.drop();
                    return true;
                  }))
              .toList();
      drops.forEach(drop -> assertTrue(get(drop)));
      List<WindowCommand.ReleaseWorker> released =
          node.log.submitted(WindowCommand.ReleaseWorker.class);
      assertEquals(1, released.size());
      assertTrue(released.getFirst().usedUntilMillis() > TestingClock.START_MILLIS);
    }
  }
}
