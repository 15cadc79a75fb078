package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.leadership.Candidacy;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.leadership.MajorityWatch;
import io.tidemark.node.cluster.leadership.PeerHealth;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.SecondClusterGuard;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.watch.CertificateWatch;
import io.tidemark.node.cluster.watch.ConnectionWatch;
import io.tidemark.node.cluster.watch.ElectionWatch;
import io.tidemark.node.cluster.watch.FollowerWatch;
import io.tidemark.node.cluster.watch.LeaderAudit;
import io.tidemark.node.cluster.watch.LeaderHistory;
import io.tidemark.node.cluster.watch.LeaderWatch;
import io.tidemark.node.cluster.watch.PeerProgressWatch;
import io.tidemark.node.cluster.watch.RollCall;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.Zones;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.recovery.archive.Archiver;
import io.tidemark.node.support.schedule.Recurring;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's periodic checks. They run on four threads: one may wait for the data's disk, one for
 * the state directory, one may read the live store, and the one that watches health does none of
 * that. Thread-safe.
 */
final class MemberWatches implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ElectionWatch.class);

  private static final long POLL_MILLIS = 100;
  private static final long PROGRESS_MILLIS = 1_000;
  private static final long MOVE_MILLIS = 500;
  private static final long CERTIFICATE_MILLIS = 86_400_000;

  /** How long a new connection gets for its first response, even on a slow link. */
  private static final long RECONNECT_MILLIS = 5_000;

  private final Division division;
  private final LeaderWatch leaders;
  private final ConnectionWatch connections;
  private final RollCallProbes rollCallProbes;
  private final RollCall rollCall;
  private final RollCall largeRollCall;
  private final SecondClusterGuard guard;
  private final FaultHandler faults;
  private final PeerProgressWatch progress;
  private final OlderDiskGuard disk;
  private final AddressUpdate addressUpdate;
  private final PeerTransport transport;
  private final CertificateWatch certificate;
  private final PeerHealth peerHealth;
  private final DivisionProgress log;
  private final ProgressWatch ownProgress;
  private final Candidacy candidacy;
  private final long electionMillisMax;
  private final Ticker ticker;
  private final ScheduledExecutorService healthTimer = thread("tidemark-health");
  private final ScheduledExecutorService timer = thread("tidemark-member");
  private final ScheduledExecutorService diskTimer = thread("tidemark-member-disk");
  private final ScheduledExecutorService recordTimer = thread("tidemark-record");

  MemberWatches(
      MemberSetup setup,
      Division division,
      ReplicaStateMachine stateMachine,
      PeerHealth peerHealth,
      MembershipWatch membership,
      InstantSource wall) {
    this.division = division;
    this.peerHealth = peerHealth;
    this.ticker = setup.ports().ticker();
    this.log = division.progress();
    this.disk = setup.disk();
    // Not the commit index, which rises before an installed snapshot is durable.
    disk.follow(division::appliedIndex);
    this.addressUpdate = new AddressUpdate(division, setup.addresses(), stateMachine::applied);
    this.leaders = new LeaderWatch(division::leader, setup.ports().ticker());
    this.electionMillisMax = setup.config().limits().get(Limit.ELECTION_MILLIS_MAX);
    this.candidacy = new Candidacy(electionMillisMax);
    this.ownProgress = new ProgressWatch(log, peerHealth, candidacy);
    this.connections =
        new ConnectionWatch(
            division, 2 * electionMillisMax, RECONNECT_MILLIS, setup.ports().ticker());
    this.rollCallProbes =
        new RollCallProbes(
            division,
            new ExchangeClient(setup.transport(), setup.peerIdentity()),
            new ExchangeClient(setup.transport(), setup.peerIdentity()),
            peerHealth,
            membership,
            disk,
            setup.ports().ticker());
    this.rollCall =
        new RollCall(rollCallProbes::others, rollCallProbes::send, setup.ports().ticker());
    this.largeRollCall =
        new RollCall(rollCallProbes::others, rollCallProbes::sendLarge, setup.ports().ticker());
    this.guard = setup.guard();
    this.faults = setup.ports().faults();
    guard.raftStarted(() -> stateMachine.read(view -> view.cluster().epoch() > 1));
    this.transport = setup.transport();
    this.certificate = new CertificateWatch(division.self(), transport, wall);
    this.progress =
        new PeerProgressWatch(stateMachine::read, division::heldIndexes, setup.progressStore());
  }

  private static ScheduledExecutorService thread(String name) {
    return Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().daemon().name(name).factory());
  }

  /** Creates the service that decides by these watches whether this member keeps leading. */
  LeadershipService newLeadershipService(LeadershipService.Cluster cluster, Zones zones) {
    return new LeadershipService(
        new LeadershipService.Parts(log, cluster, peerHealth, candidacy, zones, electionMillisMax));
  }

  void start(
      PendingSubmissions pending,
      RaftCounters counters,
      LeadershipService leadership,
      Archiver archiver) {
    watchHealth(leadership);
    Recurring.run(timer, "check the leader", POLL_MILLIS, leaders::leaderlessSinceNanos);
    Recurring.run(
        timer, "time out submissions", POLL_MILLIS, () -> pending.poll(division.leader()));
    counters.watch(timer);
    Recurring.run(timer, "run the archive", POLL_MILLIS, archiver::poll);
    Recurring.run(timer, "reconnect to silent peers", POLL_MILLIS, connections::poll);
    FollowerWatch followers = new FollowerWatch(division::silentMillis, electionMillisMax);
    Recurring.run(timer, "report silent followers", POLL_MILLIS, followers::poll);
    ElectionWatch election = new ElectionWatch(nowMillis(), LOG::warn);
    Recurring.run(timer, "report missing votes", PROGRESS_MILLIS, () -> poll(election));
    Recurring.run(timer, "check certificate expiry", CERTIFICATE_MILLIS, certificate::poll);
    transport.watchFiles(timer);
    Recurring.run(diskTimer, "finish a move", MOVE_MILLIS, addressUpdate::poll);
    Recurring.run(timer, "record the members' progress", PROGRESS_MILLIS, progress::poll);
    Recurring.run(diskTimer, "save the members' progress", PROGRESS_MILLIS, progress::save);
    Recurring.run(diskTimer, "save the sightings", PROGRESS_MILLIS, disk::saveIfPossible);
    Recurring.run(recordTimer, "record its own progress", PROGRESS_MILLIS, disk::keepRecord);
  }

  /** Starts to log and audit the changes of leader. */
  void report(LeaderHistory history, LeaderAudit audit) {
    Recurring.run(healthTimer, "log changes of leader", POLL_MILLIS, history::poll);
    Recurring.run(diskTimer, "audit changes of leader", POLL_MILLIS, audit::poll);
  }

  private void poll(ElectionWatch election) {
    Set<NodeName> running = new HashSet<>(peerHealth.recent().keySet());
    running.add(division.self());
    election.poll(nowMillis(), division.leader(), division.voterNames(), running);
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
  }

  private void watchHealth(LeadershipService leadership) {
    MajorityWatch majority =
        new MajorityWatch(division, electionMillisMax, leadership::countLostMajority);
    Recurring.run(healthTimer, "measure progress", ProgressWatch.POLL_MILLIS, ownProgress::poll);
    Recurring.run(healthTimer, "decide who leads", ProgressWatch.POLL_MILLIS, leadership::poll);
    Recurring.run(healthTimer, "check the quorum", POLL_MILLIS, majority::poll);
    Recurring.run(healthTimer, "call the other members", POLL_MILLIS, rollCall::poll);
    Recurring.run(healthTimer, "send large requests", POLL_MILLIS, largeRollCall::poll);
  }

  /** See {@link RaftMember#requireOnlyCluster}. */
  void requireOnlyCluster() throws StartRefusedException, InterruptedException {
    guard.listenBeforeServing();
    Recurring.run(timer, "watch for another cluster", POLL_MILLIS, () -> guard.poll(faults));
  }

  ProgressWatch progress() {
    return ownProgress;
  }

  PeerProgressWatch peerProgress() {
    return progress;
  }

  RaftState raftState() {
    return log.state();
  }

  long leaderlessSinceNanos() {
    return leaders.leaderlessSinceNanos();
  }

  @Override
  public void close() {
    healthTimer.shutdownNow();
    timer.shutdownNow();
    diskTimer.shutdownNow();
    recordTimer.shutdown();
    rollCallProbes.close();
  }
}
