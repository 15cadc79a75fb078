package io.tidemark.node.cluster.process;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Announces the cluster's current feature level, so that this process never causes it to rise above
 * {@link FeatureLevel#SERVED_MIN}. The previous release treats such a registration exactly like one
 * of its own.
 */
public final class HeldLevel implements LevelAnnouncement {

  private static final long CATCH_UP_MILLIS_MAX = 5_000;

  private final ReplicatedLog log;
  private final StateReader state;
  private final Executor executor;

  /**
   * @param executor reads the state once this node has caught up
   */
  public HeldLevel(ReplicatedLog log, StateReader state, Executor executor) {
    this.log = log;
    this.state = state;
    this.executor = executor;
  }

  @Override
  public CompletableFuture<OptionalInt> level() {
    return onceCaughtUp(HeldLevel::levelOf);
  }

  /**
   * Returns the announcement for automatic upgrades, which holds the level only for {@link
   * OutdatedIssuers}. The level never falls, so a node that has seen the latest needs no quorum.
   */
  public LevelAnnouncement whileIssuersAreOutdated() {
    return () ->
        state.read(view -> view.cluster().featureLevel()) >= FeatureLevel.LATEST
            ? LevelAnnouncement.LATEST.level()
            : onceCaughtUp(
                view -> OutdatedIssuers.in(view).isEmpty() ? FeatureLevel.LATEST : levelOf(view));
  }

  /** Catches up first, because every cluster looks like a new one until its log is applied. */
  private CompletableFuture<OptionalInt> onceCaughtUp(Function<View, Integer> choice) {
    return log.readPoint(CATCH_UP_MILLIS_MAX)
        .thenApplyAsync(
            point ->
                point instanceof ReplicatedLog.ReadPoint.Reached
                    ? OptionalInt.of(Math.max(state.read(choice), FeatureLevel.SERVED_MIN))
                    : OptionalInt.empty(),
            executor)
        .exceptionally(_ -> OptionalInt.empty());
  }

  /**
   * A cluster that is still forming has no level to hold, and needs one to install its root key. It
   * gets the level of the oldest version that has run in it.
   */
  private static int levelOf(View view) {
    int level = view.cluster().featureLevel();
    if (level != FeatureLevel.GENESIS) {
      return level;
    }
    List<Integer> announced = new ArrayList<>(List.of(FeatureLevel.LATEST));
    view.table(IncarnationRecord.TABLE)
        .scanAll((_, process) -> announced.add(process.knownLevel()));
    return Collections.min(announced);
  }
}
