package io.tidemark.node.operate;

import static io.tidemark.node.cluster.peer.FakePeers.N1;
import static io.tidemark.node.cluster.peer.FakePeers.N2;
import static io.tidemark.node.issue.TestingNode.problem;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.UpgradeState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.process.Build;
import io.tidemark.node.cluster.process.HeldLevel;
import io.tidemark.node.cluster.process.LevelAnnouncement;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A cluster at the previous release's level whose only voter holds the level, and a listener. */
final class UpgradeServiceTest {

  private static final RequestContext CONTEXT =
      new RequestContext(TenantId.DEFAULT, "ops", "request-1");
  private static final int PREVIOUS = FeatureLevel.SERVED_MIN;
  private static final UpgradeState UPGRADED = new UpgradeState(FeatureLevel.LATEST, true, false);
  private static final UpgradeState AUTOMATIC = new UpgradeState(FeatureLevel.LATEST, false, false);

  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");
  private final TestingScheduler scheduler = new TestingScheduler();
  private final FakePeers peers = new FakePeers();
  private final LeaderTracker tracker = new LeaderTracker(log, NodeLimits.DEFAULT, ticker);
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

  @Test
  void aNewClusterWithManualUpgradesStartsAtTheLatestLevel() {
    start(manual);
    assertEquals(FeatureLevel.LATEST, level());
  }

  @Test
  void restartsHoldTheLevelBeforeTheFinishAndKeepItAfterwards() {
    upgraded();
    UpgradeService service = start(manual);
    assertEquals(PREVIOUS, level());
    assertEquals(
        new UpgradeService.Finished(PREVIOUS, FeatureLevel.LATEST), service.finish(CONTEXT));
    start(manual);
    assertEquals(FeatureLevel.LATEST, level());
  }

  @Test
  void theLevelRisesWhenTheLastManualVoterRestartsAsAutomatic() {
    upgraded();
    start(automatic);
    assertEquals(FeatureLevel.LATEST, level());
  }

  @Test
  void aMemberThatIsDownPreventsTheFinish() {
    UpgradeService service = upgraded();
    listener(MemberStatus.State.DOWN, null);
    assertRefused(service, "n2 is not reachable");
  }

  @Test
  void aListenerOfThePreviousReleasePreventsTheFinish() {
    UpgradeService service = upgraded();
    listener(MemberStatus.State.UP, new UpgradeState(PREVIOUS, false, true));
    assertRefused(service, "n2 supports only feature level " + PREVIOUS);
  }

  @Test
  void anIssuerOfAnEarlierReleasePreventsTheFinishUntilItLeaves() {
    start(() -> CompletableFuture.completedFuture(OptionalInt.of(PREVIOUS)));
    listener(MemberStatus.State.UP, UPGRADED);
    UpgradeService service = start(manual);
    issuer("i1", Build.current().version());
    List<Proposer> outdated = List.of(issuer("i2", "1.0.0"), issuer("i3", "0.1.0-SNAPSHOT"));

    assertRefused(service, "issuer i2 runs version 1.0.0, so upgrade or stop it and 1 more");

    outdated.forEach(UpgradeServiceTest::leave);
    assertEquals(
        new UpgradeService.Finished(PREVIOUS, FeatureLevel.LATEST), service.finish(CONTEXT));
  }

  @Test
  void anAutomaticUpgradeWaitsForTheLastOutdatedIssuer() {
    Proposer outdated = previousReleaseWithIssuer();
    issuer("i2", Build.current().version());
    AutomaticUpgrade upgrade = new AutomaticUpgrade(start(automatic), state, () -> true);
    upgrade.poll(Runnable::run);
    assertEquals(PREVIOUS, level());

    leave(outdated);
    upgrade.poll(Runnable::run);
    assertEquals(FeatureLevel.LATEST, level());
    upgrade.poll(_ -> fail("nothing is left to do"));
  }

  @Test
  void anAutomaticUpgradeWaitsForMembersThatAreManualOlderOrDown() {
    Proposer outdated = previousReleaseWithIssuer();
    AutomaticUpgrade upgrade = new AutomaticUpgrade(start(automatic), state, () -> true);
    leave(outdated);
    for (UpgradeState other : List.of(UPGRADED, new UpgradeState(PREVIOUS, false, true))) {
      automaticVoterWithListener(MemberStatus.State.UP, other);
      upgrade.poll(Runnable::run);
    }
    automaticVoterWithListener(MemberStatus.State.DOWN, AUTOMATIC);
    upgrade.poll(Runnable::run);
    assertEquals(PREVIOUS, level());

    automaticVoterWithListener(MemberStatus.State.UP, AUTOMATIC);
    upgrade.poll(Runnable::run);
    assertEquals(FeatureLevel.LATEST, level());
  }

  @Test
  void onlyTheLeaderMakesOneAttemptAtATimeAndChecksTheIssuersAgain() {
    Proposer outdated = previousReleaseWithIssuer();
    UpgradeService service = start(automatic);
    leave(outdated);
    new AutomaticUpgrade(service, state, () -> false).poll(_ -> fail("not the leader"));
    AutomaticUpgrade upgrade = new AutomaticUpgrade(service, state, () -> true);
    List<Runnable> attempts = new ArrayList<>();
    upgrade.poll(attempts::add);
    upgrade.poll(attempts::add);
    assertEquals(1, attempts.size());

    issuer("i2", "1.0.0");
    attempts.getFirst().run();
    assertEquals(PREVIOUS, level());
  }

  @Test
  void aNewAutomaticClusterStartsAtTheLatestLevelAndRestartsWithoutARead() {
    start(automatic);
    assertEquals(FeatureLevel.LATEST, level());
    int reads = log.readCount();
    start(automatic);
    assertEquals(reads, log.readCount());
  }

  @Test
  void onlyMajorAndMinorNumbersMakeAReleaseEarlier() {
    Build build = new Build("1.10.2", "unknown");

    assertTrue(build.isLaterReleaseThan("1.9.7"));
    for (String other : List.of("1.10.0-SNAPSHOT", "2.0.0", "custom")) {
      assertFalse(build.isLaterReleaseThan(other), other);
    }
  }

  @Test
  void aMemberOfALaterReleasePreventsAFinishAtALowerLevel() {
    UpgradeService service = upgraded();
    listener(MemberStatus.State.UP, new UpgradeState(FeatureLevel.LATEST + 1, true, false));
    assertRefused(service, "n1 supports only feature level " + FeatureLevel.LATEST);
  }

  @Test
  void aRepeatedFinishSucceedsWithoutAnEntryEvenIfAMemberIsDown() {
    UpgradeService service = upgraded();
    assertEquals(
        new UpgradeService.Finished(PREVIOUS, FeatureLevel.LATEST), service.finish(CONTEXT));
    listener(MemberStatus.State.DOWN, null);
    assertEquals(
        new UpgradeService.Finished(FeatureLevel.LATEST, FeatureLevel.LATEST),
        service.finish(CONTEXT));
    assertEquals(1, log.submitted(IncarnationCommand.FinishUpgrade.class).size());
  }

  @Test
  void aProcessWaitsUntilItsLevelIsKnown() {
    Queue<OptionalInt> levels =
        new ArrayDeque<>(List.of(OptionalInt.empty(), OptionalInt.of(PREVIOUS)));
    Registration registration =
        registration(proposer(N1), () -> CompletableFuture.completedFuture(levels.remove()));
    CompletableFuture<IncarnationNumber> registered = registration.start();
    assertFalse(registered.isDone());
    assertEquals(List.of(), log.submitted());
    scheduler.passMillis(100);
    assertTrue(registered.isDone());
    assertEquals(PREVIOUS, level());
  }

  private void assertRefused(UpgradeService service, String reason) {
    Problem problem = problemOf(() -> service.finish(CONTEXT));
    assertEquals(Problem.Code.MEMBER_UNFIT, problem.code());
    assertTrue(problem.detail().contains(reason), problem::detail);
    assertEquals(List.of(), log.submitted(IncarnationCommand.FinishUpgrade.class));
  }

  /** Forms the cluster with the previous release, and restarts the voter with this one. */
  private UpgradeService upgraded() {
    start(() -> CompletableFuture.completedFuture(OptionalInt.of(PREVIOUS)));
    listener(MemberStatus.State.UP, UPGRADED);
    return start(manual);
  }

  private UpgradeService start(LevelAnnouncement announcement) {
    Proposer proposer = proposer(N1);
    assertTrue(registration(proposer, announcement).start().isDone());
    return new UpgradeService(
        new ClientCommands(proposer, tracker), new ClusterState(state, log, tracker), peers);
  }

  private Proposer previousReleaseWithIssuer() {
    start(() -> CompletableFuture.completedFuture(OptionalInt.of(PREVIOUS)));
    automaticVoterWithListener(MemberStatus.State.UP, AUTOMATIC);
    return issuer("i1", "1.0.0");
  }

  private void automaticVoterWithListener(MemberStatus.State reachable, UpgradeState upgrade) {
    peers.statuses =
        List.of(
            member(N1, MemberStatus.Role.VOTER, MemberStatus.State.UP, AUTOMATIC),
            member(N2, MemberStatus.Role.LISTENER, reachable, upgrade));
  }

  private static void leave(Proposer issuer) {
    issuer.propose(new IssuerCommand.Leave(), RequestContext.ofNode()).join();
  }

  private Proposer issuer(String name, String version) {
    Proposer proposer = proposer(new NodeName(name));
    var register = new IssuerCommand.Register(name, "h:1", "", version);
    var decided = (Proposal.Decided) proposer.propose(register, RequestContext.ofNode()).join();
    proposer.register(((IssuerOutcome.Leased) decided.outcome()).incarnation());
    return proposer;
  }

  private Proposer proposer(NodeName name) {
    return new Proposer(
        log,
        name,
        new TestingClock(),
        ticker,
        NodeLimits.DEFAULT,
        new RecordedFaults(),
        1,
        BatchTimer.IMMEDIATE);
  }

  private Registration registration(Proposer proposer, LevelAnnouncement announcement) {
    return new Registration(
        proposer,
        scheduler,
        "process-" + ++processes,
        new ClusterSecret("ab".repeat(32)),
        announcement);
  }

  private int level() {
    return state.read(view -> view.cluster().featureLevel());
  }

  private void listener(MemberStatus.State reachable, @Nullable UpgradeState upgrade) {
    peers.statuses =
        List.of(
            member(N1, MemberStatus.Role.VOTER, MemberStatus.State.UP, UPGRADED),
            member(N2, MemberStatus.Role.LISTENER, reachable, upgrade));
  }

  private static MemberStatus member(
      NodeName name,
      MemberStatus.Role role,
      MemberStatus.State reachable,
      @Nullable UpgradeState upgrade) {
    Vitals vitals = new Vitals(false, 0, 0, -1, 0, null, null, upgrade, null, false, null);
    return new MemberStatus(
        name,
        role,
        reachable,
        "h:1",
        new ProcessStatus(null, null, -1, vitals),
        RaftStatus.UNKNOWN,
        true,
        "",
        false);
  }
}
