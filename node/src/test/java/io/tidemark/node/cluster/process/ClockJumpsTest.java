package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that measure their leads, and the core that judges them, in virtual time. */
final class ClockJumpsTest {

  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private final TestCluster cluster = new TestCluster();
  private final List<Voter> voters = new ArrayList<>();
  private long trueMillis = TestCluster.BEGIN_MILLIS;
  private int level = FeatureLevel.LATEST;

  @ParameterizedTest
  @CsvSource({"1,2", "1,48", "1,1080", "1,99999", "3,2", "3,48", "3,1080", "3,99999", "5,48"})
  void aJumpIsHeldUntilItIsCorrectedHoweverLongThatTakes(int size, long hours) {
    form(size);
    setClocks(hours * HOUR);
    assertHeld();
    pass(5 * HOUR);
    assertHeld();
    setClocks(0);
    assertFollows(0);
    allReport();
    assertEquals(TimeStepRecord.DEFAULT, step());
  }

  @Test
  void clocksThatJumpOneAfterAnotherAreHeld() {
    form(3);
    voters.get(0).errorMillis = 2 * DAY;
    for (int i = 0; i < 3; i++) {
      pass(15_000);
      assertFollows(0);
    }
    voters.get(1).errorMillis = 2 * DAY;
    assertHeld();
    voters.get(2).errorMillis = 2 * DAY;
    assertHeld();
  }

  @Test
  void anAdvanceThatIsAppliedAfterTheJumpDoesNotHideIt() {
    form(1);
    pass(15_000);
    voters.getFirst().propose(new IncarnationCommand.ReportClock());
    setClocks(2 * DAY);
    voters.getFirst().observe();
    assertHeld();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void restartsDoNotLiftAHoldButACorrectionDoes(int size) {
    form(size);
    setClocks(45 * DAY);
    assertHeld();
    for (long errorMillis : List.of(45 * DAY, 45 * DAY, 2 * DAY)) {
      setClocks(errorMillis);
      voters.forEach(Voter::start);
      assertHeld();
    }
    setClocks(0);
    assertFollows(0);
  }

  @Test
  void aCorrectionLongAfterARestartNeedsNoOperator() {
    form(3);
    setClocks(45 * DAY);
    assertHeld();
    voters.forEach(Voter::start);
    pass(5 * HOUR);
    assertHeld();
    setClocks(0);
    assertFollows(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void aStopOfTheWholeClusterNeedsNoOperatorForSixtyDays(int size) {
    form(size);
    pass(59 * DAY);
    voters.forEach(Voter::start);
    assertFollows(0);
    pass(61 * DAY);
    voters.forEach(Voter::start);
    assertHeld();
  }

  /** Elapsed time also runs while a machine is suspended. */
  @Test
  void aLongLossOfQuorumNeedsNoOperatorEvenWithADelayedEntryAndAWrongClock() {
    form(3);
    pass(15_000);
    voters.get(0).propose(new IncarnationCommand.ReportClock());
    voters.get(1).propose(new IncarnationCommand.ReportClock());
    pass(2 * DAY);
    voters.forEach(Voter::observe);
    voters.removeLast();
    voters.get(0).errorMillis = 9 * DAY;
    assertFollows(0);
  }

  @Test
  void aJumpDuringALossOfQuorumIsHeld() {
    form(3);
    pass(2 * DAY);
    setClocks(2 * HOUR);
    assertHeld();
    assertFalse(step().awaitsReports(cluster.cluster()));
  }

  @Test
  void carriedClocksWaitForTheirVotersReports() {
    form(3);
    pass(2 * DAY);
    voters
        .get(0)
        .propose(new IncarnationCommand.ReportClock(), Map.of(new NodeName("n2"), trueMillis));
    assertTrue(step().awaitsReports(cluster.cluster()));
    voters.get(1).propose(new IncarnationCommand.ReportClock());
    assertEquals(trueMillis, time());
  }

  @Test
  void theArchivesEntriesSayNothingAboutALead() {
    form(1);
    setClocks(2 * DAY);
    Voter leader = voters.getFirst();
    cluster.apply(leader.envelope(new ArchiveCommand.FinishChange(0)));
    assertTrue(step().isHeld());
  }

  @Test
  void smallJumpsAddUpOnlyWhileTimeStandsStill() {
    form(3);
    for (long errorMillis : List.of(50 * MINUTE, 100 * MINUTE)) {
      setClocks(errorMillis);
      assertFollows(errorMillis);
    }
    setClocks(150 * MINUTE);
    voters.forEach(Voter::observe);
    setClocks(200 * MINUTE);
    assertHeld();
  }

  @Test
  void aClockThatWasBehindIsAccepted() {
    form(3);
    setClocks(2 * DAY);
    assertHeld();
    change(new TimeCommand.AcceptStep(trueMillis + 2 * DAY));
    assertFollows(2 * DAY);
    pass(3 * DAY);
    voters.forEach(Voter::start);
    assertFollows(2 * DAY);
  }

  @Test
  void anOperatorsLimitAppliesToJumpsAndOutagesUntilItIsRemoved() {
    form(1);
    change(new TimeCommand.SetStepLimit(60 * DAY));
    setClocks(45 * DAY);
    assertFollows(45 * DAY);
    change(new TimeCommand.SetStepLimit(2 * HOUR));
    pass(3 * HOUR);
    assertHeld();
    change(new TimeCommand.AcceptStep(trueMillis + 45 * DAY));
    change(TimeCommand.SetStepLimit.DEFAULT);
    pass(3 * HOUR);
    assertFollows(45 * DAY);
    setClocks(46 * DAY);
    assertHeld();
  }

  @Test
  void theFirstStepAfterARestoreIsExemptAndTheChoiceOfALimitIsKept() {
    form(1);
    change(new TimeCommand.SetStepLimit(60 * DAY));
    cluster.corrupt(TimeStepRecord::restore);
    setClocks(99 * DAY);
    assertFollows(99 * DAY);
    assertFalse(step().limitsJumps(level));
  }

  @Test
  void anEarlierLevelIgnoresTheLeadAndStoresNothingNew() {
    level = FeatureLevel.CLOCK_LEADS - 1;
    form(3);
    change(new TimeCommand.SetStepLimit(60 * DAY));
    assertInstanceOf(
        Outcome.Rejected.class, voters.getFirst().propose(TimeCommand.SetStepLimit.DEFAULT));
    setClocks(45 * DAY);
    assertFollows(45 * DAY);
    assertEquals(TimeStepRecord.DEFAULT, step());
  }

  @Test
  void aLimitFromAnEarlierLevelRemainsTheOperators() {
    level = FeatureLevel.CLOCK_LEADS - 1;
    form(1);
    change(new TimeCommand.SetStepLimit(6 * HOUR));
    level = FeatureLevel.LATEST;
    voters.forEach(Voter::start);
    setClocks(5 * HOUR);
    assertFollows(5 * HOUR);
  }

  private void form(int size) {
    String[] names = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toArray(String[]::new);
    cluster.changeVoters(names);
    for (String name : names) {
      voters.add(new Voter(new NodeName(name)));
    }
    voters.forEach(Voter::start);
    assertFollows(0);
  }

  private void pass(long millis) {
    trueMillis += millis;
  }

  private void setClocks(long errorMillis) {
    voters.forEach(voter -> voter.errorMillis = errorMillis);
  }

  private void change(TimeCommand command) {
    assertInstanceOf(TimeOutcome.class, voters.getFirst().propose(command));
    voters.forEach(Voter::observe);
  }

  private void allReport() {
    for (Voter voter : voters) {
      voter.propose(new IncarnationCommand.ReportClock());
      voters.forEach(Voter::observe);
    }
  }

  /** Checks that replicated time stays where it is, or else still passes truly. */
  private void assertHeld() {
    long latestMillis = Math.max(time(), trueMillis);
    allReport();
    assertTrue(step().isHeld());
    assertTrue(time() <= latestMillis);
  }

  private void assertFollows(long errorMillis) {
    allReport();
    assertFalse(step().isHeld());
    assertEquals(trueMillis + errorMillis, time());
  }

  private TimeStepRecord step() {
    return cluster.store.read(TimeStepRecord::of);
  }

  private long time() {
    return cluster.cluster().replicatedTimeMillis();
  }

  private final class Voter {
    private final NodeName name;
    private long errorMillis;
    private IncarnationNumber incarnation = IncarnationNumber.NONE;
    private ClockJumps jumps = newProcess();

    Voter(NodeName name) {
      this.name = name;
    }

    private ClockJumps newProcess() {
      return new ClockJumps(
          () -> Instant.ofEpochMilli(trueMillis + errorMillis),
          () -> TimeUnit.MILLISECONDS.toNanos(trueMillis - TestCluster.BEGIN_MILLIS));
    }

    void start() {
      jumps = newProcess();
      incarnation = IncarnationNumber.NONE;
      Outcome outcome =
          propose(
              new IncarnationCommand.RegisterIncarnation("p" + cluster.nextNonce(), null, level));
      incarnation =
          assertInstanceOf(IncarnationOutcome.IncarnationRegistered.class, outcome).number();
    }

    void observe() {
      jumps.observe(time());
    }

    Envelope envelope(Command command) {
      return cluster.envelope(
          name, incarnation, trueMillis + errorMillis, cluster.nextNonce(), command);
    }

    Outcome propose(Command command) {
      return propose(command, Map.of());
    }

    Outcome propose(Command command, Map<NodeName, Long> carried) {
      Envelope envelope = envelope(command);
      byte[] logged =
          EntryEncoding.encode(
              new Entry(List.of(envelope), carried, jumps.leadMillis(envelope.clockMillis())));
      return cluster
          .store
          .write(tables ->
              ReplicatedState.apply(tables, cluster.nextPosition(), EntryEncoding.decode(logged)))
          .getFirst()
          .outcome();
    }
  }
}
