package io.tidemark.node.operate;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.peer.UpgradeState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.process.OutdatedIssuers;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the members' versions, and raises the feature level once all of them can follow. */
public final class UpgradeService {

  private static final Logger LOG = LoggerFactory.getLogger(UpgradeService.class);

  private static final long STATUS_MILLIS_MAX = 2_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final Peers peers;

  /** Creates a service that fails fast while no leader is known. */
  public UpgradeService(ClientCommands commands, ClusterState state, Peers peers) {
    this.commands = commands;
    this.state = state;
    this.peers = peers;
  }

  /** Returns the state of the upgrade. Needs a quorum, because a stale level would mislead. */
  public Progress progress() {
    state.catchUp();
    peers.reconnect().join();
    List<MemberStatus> statuses = peers.statuses(STATUS_MILLIS_MAX).join();
    return state.readLocal(view -> progress(view, statuses));
  }

  /**
   * Raises the feature level to that of the newest version in the cluster, which ends the
   * possibility of a rollback. Fails unless every member is reachable and supports that level, and
   * no issuer runs an earlier release. Does nothing if the cluster has reached it already.
   */
  public Finished finish(RequestContext context) {
    Progress progress = progress();
    if (progress.isFinished()) {
      return new Finished(progress.level(), progress.level());
    }
    if (!progress.obstacles().isEmpty()) {
      throw ProblemException.refused(
          Problem.Code.MEMBER_UNFIT,
          "the upgrade can't be finished: " + String.join("; ", progress.obstacles()));
    }
    LOG.info("raising the feature level to {}, as requested", progress.targetLevel());
    return raise(context, progress);
  }

  /** Finishes the upgrade if nothing prevents that, and no member has {@code upgrade: manual}. */
  void finishIfAutomatic() {
    Progress progress = progress();
    boolean automatic =
        progress.members().stream()
            .map(MemberProgress::upgrade)
            .allMatch(upgrade -> upgrade != null && !upgrade.manual());
    if (automatic && !progress.isFinished() && progress.obstacles().isEmpty()) {
      LOG.info(
          "raising the feature level to {}, because all members and issuers support it",
          progress.targetLevel());
      raise(RequestContext.ofNode(), progress);
    }
  }

  private Finished raise(RequestContext context, Progress progress) {
    var command = new IncarnationCommand.FinishUpgrade(progress.targetLevel());
    var committed =
        commands.untilDecided(context, command, IncarnationOutcome.UpgradeFinished.class);
    return new Finished(progress.level(), committed.outcome().to());
  }

  private static Progress progress(View view, List<MemberStatus> statuses) {
    List<MemberProgress> members = new ArrayList<>();
    int target = FeatureLevel.LATEST;
    for (MemberStatus status : statuses) {
      Vitals vitals = status.state() == MemberStatus.State.UP ? status.process().vitals() : null;
      UpgradeState upgrade = vitals == null ? null : vitals.upgrade();
      members.add(new MemberProgress(status, upgrade));
      target = upgrade == null ? target : Math.max(target, upgrade.supportedLevel());
    }
    int level = view.cluster().featureLevel();
    return new Progress(
        level, target, members, level >= target ? List.of() : obstacles(view, members, target));
  }

  /** Listeners and issuers count too, because they would halt. */
  private static List<String> obstacles(View view, List<MemberProgress> members, int target) {
    List<String> obstacles = new ArrayList<>();
    for (MemberProgress member : members) {
      NodeName name = member.status().name();
      UpgradeState upgrade = member.upgrade();
      if (upgrade == null) {
        obstacles.add("%s is not reachable, so start it or remove it".formatted(name));
      } else if (upgrade.supportedLevel() < target) {
        obstacles.add(
            "%s supports only feature level %d, so upgrade it"
                .formatted(name, upgrade.supportedLevel()));
      }
    }
    outdatedIssuers(view).ifPresent(obstacles::add);
    return obstacles;
  }

  private static Optional<String> outdatedIssuers(View view) {
    List<IssuerRecord> outdated = OutdatedIssuers.in(view);
    return outdated.stream()
        .findFirst()
        .map(first ->
            "issuer %s runs version %s, so upgrade or stop it%s (a killed issuer counts for up to %d s)"
                .formatted(
                    first.name(),
                    first.version(),
                    outdated.size() == 1 ? "" : " and %d more".formatted(outdated.size() - 1),
                    IssuerRecord.LEASE_MILLIS / 1_000));
  }

  /**
   * The state of an upgrade.
   *
   * @param level the cluster's feature level
   * @param targetLevel the highest level that any member supports
   * @param obstacles why the upgrade can't be finished now; empty if it can, or is finished
   */
  public record Progress(
      int level, int targetLevel, List<MemberProgress> members, List<String> obstacles) {

    public Progress {
      members = List.copyOf(members);
      obstacles = List.copyOf(obstacles);
    }

    /** Returns whether the cluster has reached the target level. */
    public boolean isFinished() {
      return level >= targetLevel;
    }
  }

  /**
   * One member's part in an upgrade.
   *
   * @param upgrade null if the member did not respond
   */
  public record MemberProgress(MemberStatus status, @Nullable UpgradeState upgrade) {}

  /** The feature level before and after {@link #finish}. */
  public record Finished(int from, int to) {}
}
