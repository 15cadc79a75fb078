package io.tidemark.node.cluster.process;

import static io.tidemark.node.cluster.peer.FakePeers.N1;
import static io.tidemark.node.cluster.peer.FakePeers.N2;
import static io.tidemark.node.cluster.peer.FakePeers.N3;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.UpgradeState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Three voters that an earlier release has left below the level at which this one serves. */
final class MinimumLevelTest {

  private static final List<NodeName> VOTERS = List.of(N1, N2, N3);
  private static final ClusterSecret SECRET = new ClusterSecret("ab".repeat(32));

  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1", "n2", "n3");
  private final TestingScheduler scheduler = new TestingScheduler();
  private final FakePeers peers = new FakePeers();
  private final List<Fault> faults = new ArrayList<>();
  private final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return log.store().read(query);
        }
      };
  private final HeldLevel manual = new HeldLevel(log, state, Runnable::run);
  private final LevelAnnouncement automatic = manual.whileIssuersAreOutdated();
  private int processes;

  private record Started(MinimumLevel minimum, CompletableFuture<Void> serving) {
    boolean serves() {
      return serving.isDone();
    }
  }

  static Stream<Arguments> levelsAndModes() {
    return IntStream.range(FeatureLevel.FLOOR, FeatureLevel.SERVED_MIN)
        .boxed()
        .flatMap(level -> Stream.of(Arguments.of(level, true), Arguments.of(level, false)));
  }

  @ParameterizedTest
  @MethodSource("levelsAndModes")
  void theLevelRisesOnceEveryVoterIsNew(int left, boolean isManual) {
    leaveAt(left);
    LevelAnnouncement mode = isManual ? manual : automatic;
    Started first = start(N1, mode);
    start(N2, mode);
    assertFalse(first.serves());
    assertEquals(left, level());
    assertTrue(first.minimum().waitsFor().contains("start n3 with"), first.minimum()::waitsFor);

    start(N3, mode);
    assertTrue(first.serves());
    assertEquals(isManual ? FeatureLevel.SERVED_MIN : FeatureLevel.LATEST, level());
  }

  @ParameterizedTest
  @MethodSource("levelsAndModes")
  void theLevelRisesOnceADeadVoterIsRemoved(int left, boolean isManual) {
    leaveAt(left);
    peers.statuses = List.of(member(N3, MemberStatus.State.DOWN, null));
    Started first = start(N1, automatic);
    Started second = start(N2, isManual ? manual : automatic);
    assertFalse(first.serves());

    log.changeVoters("n1", "n2");
    scheduler.passMillis(1_000);
    assertTrue(first.serves() && second.serves());
    assertEquals(isManual ? FeatureLevel.SERVED_MIN : FeatureLevel.LATEST, level());
    assertEquals(List.of(), faults);
  }

  @Test
  void besideThePreviousReleaseANodeExitsBeforeItRegisters() {
    leaveAt(FeatureLevel.SERVED_MIN - 1);
    runsPreviousRelease(N2);
    int entries = log.submitted().size();

    assertFalse(start(N1, automatic).serves());
    assertEquals(Fault.Cause.LEVEL_TOO_LOW, faults.getFirst().cause());
    assertTrue(faults.getFirst().detail().contains("tidemark upgrade finish"));
    assertEquals(entries, log.submitted().size());
  }

  @Test
  void aWaitingNodeExitsWhenThePreviousReleaseReturns() {
    leaveAt(FeatureLevel.SERVED_MIN - 1);
    start(N1, automatic);
    runsPreviousRelease(N2);
    scheduler.passMillis(1_000);
    assertEquals(Fault.Cause.LEVEL_TOO_LOW, faults.getFirst().cause());
  }

  @Test
  void aNewMemberThatHasNotRegisteredYetIsNoReasonToExit() {
    leaveAt(FeatureLevel.SERVED_MIN - 1);
    var supported = new UpgradeState(FeatureLevel.LATEST, true, false);
    peers.statuses = List.of(member(N2, MemberStatus.State.UP, supported));

    assertFalse(start(N1, manual).serves());
    assertEquals(List.of(), faults);
  }

  @Test
  void atThePreviousReleasesLevelANodeServesBesideIt() {
    leaveAt(FeatureLevel.SERVED_MIN);
    runsPreviousRelease(N2);

    assertTrue(start(N1, automatic).serves());
    assertEquals(FeatureLevel.SERVED_MIN, level());
    assertEquals(List.of(), faults);
  }

  @Test
  void aClusterFormsWithFoundersOfThePreviousRelease() {
    runsPreviousRelease(N2);
    Started first = start(N1, automatic);
    register(N2, FeatureLevel.SERVED_MIN);
    start(N3, automatic);

    assertTrue(first.serves());
    assertEquals(List.of(), faults);
  }

  private void leaveAt(int level) {
    VOTERS.forEach(voter -> register(voter, level));
  }

  private void register(NodeName voter, int level) {
    var _ =
        registration(
                proposer(voter), () -> CompletableFuture.completedFuture(OptionalInt.of(level)))
            .start()
            .join();
  }

  private Started start(NodeName voter, LevelAnnouncement announcement) {
    Proposer proposer = proposer(voter);
    MinimumLevel minimum = new MinimumLevel(state, peers, proposer, faults::add, scheduler);
    CompletableFuture<Void> serving =
        registration(proposer, minimum.guarding(announcement))
            .start()
            .thenCompose(_ -> minimum.start());
    scheduler.passMillis(1_000);
    return new Started(minimum, serving);
  }

  private Registration registration(Proposer proposer, LevelAnnouncement announcement) {
    return new Registration(proposer, scheduler, "process-" + ++processes, SECRET, announcement);
  }

  private Proposer proposer(NodeName name) {
    return new Proposer(
        log,
        name,
        new TestingClock(),
        ticker,
        NodeLimits.DEFAULT,
        faults::add,
        1,
        BatchTimer.IMMEDIATE);
  }

  private int level() {
    return state.read(view -> view.cluster().featureLevel());
  }

  private void runsPreviousRelease(NodeName name) {
    var supported = new UpgradeState(FeatureLevel.SERVED_MIN, true, false);
    peers.statuses = List.of(member(name, MemberStatus.State.UP, supported));
  }

  private static MemberStatus member(
      NodeName name, MemberStatus.State state, @Nullable UpgradeState upgrade) {
    Vitals vitals = new Vitals(false, 0, 0, -1, 0, null, null, upgrade, null, false, null);
    return new MemberStatus(
        name,
        MemberStatus.Role.VOTER,
        state,
        "h:1",
        new MemberStatus.ProcessStatus(null, "1.3.0", -1, vitals),
        MemberStatus.RaftStatus.UNKNOWN,
        true,
        "",
        false);
  }
}
