package io.tidemark.node.operate;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.MemberStatus;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.peer.UpgradeState;
import io.tidemark.node.peer.Vitals;
import io.tidemark.node.service.Upgrades;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the members' versions, and raises the feature level once all of them can follow. */
public final class UpgradeService implements Upgrades {

  private static final Logger LOG = LoggerFactory.getLogger(UpgradeService.class);

  private static final long STATUS_MILLIS_MAX = 2_000;

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final Peers peers;
  private final LeaderTracker leaderTracker;

  /** Creates a service that fails fast while no leader is known. */
  public UpgradeService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      Peers peers,
      LeaderTracker leaderTracker) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.peers = peers;
    this.leaderTracker = leaderTracker;
  }

  @Override
  public Result<Progress> progress(RequestContext context) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    peers.reconnect().join();
    List<MemberStatus> statuses = peers.statuses(STATUS_MILLIS_MAX).join();
    return Result.of(state.read(view -> progress(view, statuses)));
  }

  @Override
  public Result<Finished> finish(RequestContext context) {
    return switch (progress(context)) {
      case Result.Failure<Progress>(Problem problem) -> Result.failure(problem);
      case Result.Success<Progress>(Progress progress) -> finish(context, progress);
    };
  }

  private Result<Finished> finish(RequestContext context, Progress progress) {
    if (progress.isFinished()) {
      return Result.of(new Finished(progress.level(), progress.level()));
    }
    if (!progress.obstacles().isEmpty()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.MEMBER_UNFIT,
              "the upgrade can't be finished: " + String.join("; ", progress.obstacles())));
    }
    LOG.info("raising the feature level to {}, as requested", progress.targetLevel());
    return commands.untilDecided(
        context,
        new IncarnationCommand.FinishUpgrade(progress.targetLevel()),
        (outcome, _) ->
            outcome instanceof IncarnationOutcome.UpgradeFinished finished
                ? new Finished(progress.level(), finished.to())
                : null);
  }

  private static Progress progress(View view, List<MemberStatus> statuses) {
    List<MemberProgress> members = new ArrayList<>();
    int target = FeatureLevel.LATEST;
    for (MemberStatus status : statuses) {
      UpgradeState upgrade = upgradeState(view, status);
      members.add(new MemberProgress(status, upgrade));
      target = upgrade == null ? target : Math.max(target, upgrade.supportedLevel());
    }
    int level = view.cluster().featureLevel();
    return new Progress(
        level, target, members, level >= target ? List.of() : obstacles(members, target));
  }

  /**
   * An earlier release reports nothing. It announces its highest level when it registers, so the
   * log has it, unless the process has only just replaced one of this version.
   */
  private static @Nullable UpgradeState upgradeState(View view, MemberStatus status) {
    if (status.state() != MemberStatus.State.UP) {
      return null;
    }
    Vitals vitals = status.vitals();
    if (vitals != null && vitals.upgrade() != null) {
      return vitals.upgrade();
    }
    IncarnationNumber current =
        view.cluster().current().getOrDefault(status.name(), IncarnationNumber.NONE);
    IncarnationRecord process = view.table(IncarnationRecord.TABLE).get(current);
    int announced = process == null ? FeatureLevel.ACCESS : process.knownLevel();
    return new UpgradeState(Math.min(announced, FeatureLevel.ACCESS), false, false);
  }

  /** Listeners count too, because they would halt. */
  private static List<String> obstacles(List<MemberProgress> members, int target) {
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
    return obstacles;
  }
}
