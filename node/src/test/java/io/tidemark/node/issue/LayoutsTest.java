package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.id;
import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.key;
import static io.tidemark.node.issue.TestingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.service.request.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LayoutsTest {

  private static final long START = TestingClock.START_MILLIS;

  private final TestingCluster cluster = new TestingCluster();
  private final TestingNode node = cluster.node(1);
  private final IdGenerators generators = new IdGenerators(node.context, node::live, START);

  private static IdGenerator of(IdGenerators generators, String name) {
    IdGenerator generator = generators.ofNamespace(key(name));
    if (generator == null) {
      throw new AssertionError("no generator for " + name);
    }
    return generator;
  }

  private IdGenerator put(String name, SnowflakeLayout layout) {
    node.put(name, NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(SnowflakeRule.of(layout))));
    return of(generators, name);
  }

  private IdGenerator put(String name, int firstWorker, int lastWorker) {
    SnowflakeRule rule =
        SnowflakeRule.of(SnowflakeLayout.DEFAULT)
            .withWorkers(new WorkerRange(firstWorker, lastWorker));
    node.put(name, NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(rule)));
    generators.dropHeld(key(name));
    return of(generators, name);
  }

  private int worker(IdGenerator generator) {
    return SnowflakeLayout.DEFAULT.worker(issue(generator, 1).getFirst());
  }

  @Test
  void eachRangeOfWorkersHasItsOwnNumberEvenIfRangesOverlap() {
    assertEquals(0, worker(put("all", SnowflakeLayout.DEFAULT)));
    assertEquals(512, worker(put("a", 512, 1023)));
    assertEquals(512, worker(put("b", 512, 1023)));
    assertEquals(513, worker(put("c", 512, 600)));
    assertEquals(1, worker(put("d", 0, 1)));
    assertEquals(700, worker(put("a", 700, 701)), "the range of a namespace can change");
    Problem full = problem(node.issue(put("e", 512, 513), 1));
    assertEquals(Problem.Code.WORKERS_EXHAUSTED, full.code());
    assertTrue(full.detail().contains("512-513"), full::detail);
  }

  private List<Long> issue(IdGenerator generator, int count) {
    return ids(node.issue(generator, count)).stream().map(Long::parseLong).toList();
  }

  private WorkerRecord stored(WorkerClass workerClass, int number) {
    WorkerRecord record =
        node.log
            .store()
            .read(view -> view.table(WorkerRecord.TABLE).get(new WorkerKey(workerClass, number)));
    if (record == null) {
      throw new AssertionError("worker %d was never claimed".formatted(number));
    }
    return record;
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BAIDU") // Its own epoch is over.
  void aPresetIsIssuedWithTheTimeOfTheClockAndTheWorkerOfItsClass(SnowflakePreset preset) {
    SnowflakeLayout layout = preset.layout();
    List<Long> ids = issue(put("orders", layout), 300);
    long last = -1;
    for (long id : ids) {
      assertTrue(id > last);
      last = id;
      assertEquals(0, layout.worker(id));
      long ahead = layout.millisAt(layout.tick(id)) - START;
      assertTrue(ahead >= 0 && ahead <= 20, () -> ahead + " ms ahead of the clock");
    }
    assertNotNull(stored(WorkerClass.of(layout), 0));
  }

  @Test
  void aClassIsClaimedWhenALayoutOfItIsFirstUsedAndOnceForAllOfThem() {
    issue(put("a", SnowflakeLayout.DEFAULT), 1);
    issue(put("b", SnowflakePreset.TWITTER.layout()), 1);
    assertEquals(1, node.log.submitted(WindowCommand.ClaimWorker.class).size());
    issue(put("c", SnowflakePreset.SONYFLAKE.layout()), 1);
    issue(put("d", SnowflakePreset.INSTAGRAM.layout()), 1);
    assertEquals(
        List.of(new WorkerClass(1, 10), new WorkerClass(10, 16), new WorkerClass(1, 13)),
        node.log.submitted(WindowCommand.ClaimWorker.class).stream()
            .map(WindowCommand.ClaimWorker::workerClass)
            .toList());
    generators.drop();
    assertEquals(3, node.log.submitted(WindowCommand.ReleaseWorker.class).size());
  }

  @Test
  void namespacesWithTheSameLayoutNeverIssueTheSameId() {
    IdGenerator a = put("a", SnowflakePreset.TWITTER.layout());
    IdGenerator b = put("b", SnowflakePreset.TWITTER.layout());
    Set<Long> seen = new HashSet<>();
    for (int i = 0; i < 200; i++) {
      issue(a, 30).forEach(id -> assertTrue(seen.add(id)));
      issue(b, 30).forEach(id -> assertTrue(seen.add(id)));
    }
  }

  /** The namespaces share the worker class's counter, so their IDs differ. */
  @Test
  void namespacesThatDifferInTheEpochShareTheirTicks() {
    SnowflakeLayout twitter = SnowflakePreset.TWITTER.layout();
    long mine = issue(put("a", SnowflakeLayout.DEFAULT), 1).getFirst();
    long theirs = issue(put("b", twitter), 1).getFirst();

    assertEquals(SnowflakeLayout.DEFAULT.sequence(mine) + 1, twitter.sequence(theirs));
    assertEquals(
        SnowflakeLayout.DEFAULT.millisAt(SnowflakeLayout.DEFAULT.tick(mine)),
        twitter.millisAt(twitter.tick(theirs)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 1_000})
  void aTickLiesWhollyInsideTheWindowThroughEveryHandOver(int unit) {
    SnowflakeLayout layout = new SnowflakeLayout(0, unit, 46, 1, 3);
    WorkerClass workerClass = WorkerClass.of(layout);
    Set<Long> seen = new HashSet<>();
    put("orders", layout);
    for (int turn = 0; turn < 12; turn++) {
      TestingNode on = cluster.nodes.get(turn % 3);
      IdGenerators ofTurn = new IdGenerators(on.context, on::live, START);
      for (int i = 0; i < 5; i++) {
        List<String> got = ids(on.issue(of(ofTurn, "orders"), 9));
        TimeWindow window =
            stored(workerClass, layout.worker(Long.parseLong(got.getLast()))).window();
        for (String text : got) {
          long id = Long.parseLong(text);
          assertTrue(seen.add(id), "issued twice: " + id);
          assertTrue(layout.millisAt(layout.tick(id) + 1) <= window.endMillis());
        }
        cluster.passMillis(333);
      }
      ofTurn.drop();
      cluster.passMillis(turn % 2 == 0 ? 25_000 : 1_777);
    }
  }

  @ParameterizedTest
  @CsvSource({"29, 21, 13", "31, 23, 9", "30, 27, 6", "28, 30, 5"})
  void uidGeneratorsLayoutsAreIssuedUpToTheirLastWorker(int time, int workerBits, int sequence) {
    SnowflakeLayout layout =
        new SnowflakeLayout(
            SnowflakeLayout.EPOCH_DEFAULT_MILLIS, 1_000, time, workerBits, sequence);
    int last = (1 << workerBits) - 1;
    WorkerRange workers = WorkerRange.parse(Integer.toString(last)).orElseThrow();
    Form form = new Form.LaidOut(SnowflakeRule.of(layout).withWorkers(workers));
    node.put("orders", NamespaceRule.of(Kind.SNOWFLAKE, form));

    assertEquals(last, layout.worker(issue(of(generators, "orders"), 1).getFirst()));
  }

  @Test
  void theWidestSequenceHasTicksLeftForTheYearsOfAProcess() {
    SnowflakeLayout wide = new SnowflakeLayout(START - 1_000, 1, 38, 1, 24);
    List<Long> ids = issue(put("wide", wide), 10_000);
    long id = ids.getLast();

    assertEquals(wide.sequence(ids.getFirst()) + 9_999, wide.sequence(id));
    assertEquals(START, wide.millisAt(wide.tick(id)));
  }

  @Test
  void aLayoutEndsAtItsLastTickWithoutAffectingOthers() {
    SnowflakeLayout brief = new SnowflakeLayout(START, 1, 32, 10, 1);
    IdGenerator ending = put("ending", brief);
    IdGenerator other = put("other", SnowflakeLayout.DEFAULT);
    long end = START + (1L << 32);
    assertEquals(end, ending.endMillis());
    assertEquals(end, generators.endMillis());
    cluster.passMillis(end - START - 5_000);

    List<Long> got = issue(ending, 1);
    for (long last = got.getLast(); brief.tick(last) < brief.tickEnd() - 1; last = got.getLast()) {
      got = issue(ending, 1); // Two per millisecond, while the clock is stopped.
    }
    assertEquals(0, brief.sequence(got.getLast()));
    assertEquals((brief.tickEnd() - 1) << 11 | 1, issue(ending, 1).getFirst());
    Problem ended = problem(node.issue(ending, 1));
    assertEquals(Problem.Code.LAYOUT_EXHAUSTED, ended.code());
    assertFalse(ended.retryable());
    cluster.passMillis(10_000);
    assertEquals(Problem.Code.LAYOUT_EXHAUSTED, problem(node.issue(ending, 1)).code());
    assertNotNull(id(node.issue(other, 1)));
  }

  @Test
  void aLayoutWhoseEpochLiesAheadOfTheClockIssuesNothingBeforeIt() {
    SnowflakeLayout later = new SnowflakeLayout(START, 1, 41, 10, 12);
    IdGenerator generator = put("later", later);
    node.clock.stepMillis(-30_000);
    long id = issue(generator, 1).getFirst();

    assertEquals(0, later.tick(id), "the window begins at replicated time, which is the epoch");
  }

  /** Timestamps issued ahead of the clock precede the window of the next worker number. */
  @Test
  void losingAWorkerNumberAfterTheClockWasAheadDoesNotBlockIssuing() {
    SnowflakeLayout layout = new SnowflakeLayout(0, 1, 46, 1, 3);
    IdGenerator generator = put("orders", layout);
    node.clock.stepMillis(15_000);
    long ahead = issue(generator, 1).getFirst();
    assertEquals(START + 15_000, layout.tick(ahead));
    node.clock.stepMillis(-15_000);

    node.log.always(Fate.LOSE_ENTRY);
    cluster.passMillis(61_000);
    for (int other = 2; other <= 3; other++) {
      TestingNode on = cluster.node(other);
      assertNotNull(id(on.issue(of(new IdGenerators(on.context, on::live, START), "orders"), 1)));
    }
    cluster.passMillis(61_000);
    node.log.always(Fate.COMMIT);
    cluster.passMillis(1);
    long after = issue(generator, 1).getFirst();
    assertTrue(layout.tick(after) - node.clock.millis() <= 1_000, "at the clock, rounded up");
  }

  @Test
  void theOrderOfTheFieldsIsThatOfTheLayout() {
    SnowflakeLayout layout = new SnowflakeLayout(0, 10, 39, 16, 8, FieldOrder.TIME_SEQUENCE_WORKER);
    List<Long> ids = issue(put("orders", layout), 3);

    assertEquals(List.of(0L, 1L << 16, 2L << 16), ids.stream().map(i -> i & 0xFF_FFFF).toList());
  }
}
