package io.tidemark.node.cluster.process;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.Attempts;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;

/**
 * Keeps a member from serving below {@link FeatureLevel#SERVED_MIN}. Thread-safe.
 *
 * <ol>
 *   <li>The level rises when the last voter registers with this version.
 *   <li>Removing a voter registers nobody, so the remaining members then raise the level.
 *   <li>A running member of an earlier release can still serve, and can be rolled back. This
 *       process exits then, so that a rolling upgrade stops at its first node.
 * </ol>
 */
public final class MinimumLevel {

  private static final long STATUS_MILLIS_MAX = 1_000;

  private final StateReader state;
  private final Peers peers;
  private final Proposer proposer;
  private final FaultHandler faults;
  private final ScheduledExecutorService scheduler;
  private volatile boolean reached;

  public MinimumLevel(
      StateReader state,
      Peers peers,
      Proposer proposer,
      FaultHandler faults,
      ScheduledExecutorService scheduler) {
    this.state = state;
    this.peers = peers;
    this.proposer = proposer;
    this.faults = faults;
    this.scheduler = scheduler;
  }

  /** Returns whether this node has applied the level, which never falls. */
  public boolean isReached() {
    if (!reached && level() >= FeatureLevel.SERVED_MIN) {
      reached = true;
    }
    return reached;
  }

  /** Returns what the node waits for until {@link #isReached}. */
  public String waitsFor() {
    String missing =
        state.read(view ->
            view.cluster().members().voters().stream()
                .filter(voter -> announced(view, voter) < FeatureLevel.SERVED_MIN)
                .map(NodeName::value)
                .collect(Collectors.joining(", ")));
    return "the cluster is at feature level %d, and serves from level %d on"
            .formatted(level(), FeatureLevel.SERVED_MIN)
        + (missing.isEmpty()
            ? ""
            : "; start %s with this version, or run: tidemark member remove".formatted(missing));
  }

  /** Returns an announcement that exits first if it must, so that no incarnation is used up. */
  public LevelAnnouncement guarding(LevelAnnouncement announcement) {
    return () ->
        announcement
            .level()
            .thenCompose(level ->
                level.isEmpty()
                    ? CompletableFuture.completedFuture(level)
                    : exitBesideEarlierRelease()
                        .thenApply(exited -> exited ? OptionalInt.empty() : level));
  }

  /**
   * Returns a future that completes once {@link #isReached}. The process must be registered, and
   * have caught up.
   */
  public CompletableFuture<Void> start() {
    return Attempts.until(this::isReached, () -> raise().exceptionally(_ -> null), scheduler);
  }

  private CompletableFuture<?> raise() {
    int agreed = state.read(MinimumLevel::announcedByAllVoters);
    return agreed < FeatureLevel.SERVED_MIN
        ? exitBesideEarlierRelease()
        : proposer.propose(new IncarnationCommand.FinishUpgrade(agreed), RequestContext.ofNode());
  }

  /** A cluster that is still forming has no level yet. */
  private CompletableFuture<Boolean> exitBesideEarlierRelease() {
    return isReached() || level() == FeatureLevel.GENESIS
        ? CompletableFuture.completedFuture(false)
        : peers.statuses(STATUS_MILLIS_MAX).thenApplyAsync(this::exitBesideEarlier, scheduler);
  }

  private boolean exitBesideEarlier(List<MemberStatus> members) {
    String earlier =
        members.stream()
            .filter(MinimumLevel::runsEarlierRelease)
            .map(member -> "%s (%s)".formatted(member.name(), member.process().version()))
            .collect(Collectors.joining(", "));
    if (earlier.isEmpty() || isReached()) {
      return false;
    }
    faults.halt(tooLow(level(), "an earlier version runs on " + earlier));
    return true;
  }

  /** Judges by what its release supports: with {@code upgrade: manual}, it announces less. */
  private static boolean runsEarlierRelease(MemberStatus member) {
    var vitals = member.process().vitals();
    return member.state() == MemberStatus.State.UP
        && (vitals == null
            || vitals.upgrade() == null
            || vitals.upgrade().supportedLevel() < FeatureLevel.LATEST);
  }

  /** Returns the fault of a node that can't serve beside the nodes of an earlier release. */
  public static Fault tooLow(int level, String who) {
    return new Fault(
        Fault.Cause.LEVEL_TOO_LOW,
        "the cluster is at feature level %d, this version needs %d, and %s. Start the former version here, upgrade to each release in turn, and run 'tidemark upgrade finish' after each; or stop all nodes, and start them with this version"
            .formatted(level, FeatureLevel.SERVED_MIN, who),
        null);
  }

  private int level() {
    return state.read(view -> view.cluster().featureLevel());
  }

  private static int announcedByAllVoters(View view) {
    return view.cluster().members().voters().stream()
        .mapToInt(voter -> Math.min(announced(view, voter), FeatureLevel.LATEST))
        .min()
        .orElse(0);
  }

  private static int announced(View view, NodeName voter) {
    IncarnationRecord process =
        view.table(IncarnationRecord.TABLE)
            .get(view.cluster().current().getOrDefault(voter, IncarnationNumber.NONE));
    return process == null ? 0 : process.knownLevel();
  }
}
