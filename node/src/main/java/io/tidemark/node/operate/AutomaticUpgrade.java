package io.tidemark.node.operate;

import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.cluster.process.OutdatedIssuers;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.ProblemException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the leader finish an automatic upgrade that the last voter's registration did not, usually
 * because issuers of an earlier release were still running. Thread-safe.
 */
public final class AutomaticUpgrade {

  /** How often to call {@link #poll}. */
  public static final long POLL_MILLIS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(AutomaticUpgrade.class);

  private final UpgradeService upgrades;
  private final StateReader state;
  private final BooleanSupplier responsible;
  private final AtomicBoolean attempting = new AtomicBoolean();

  /**
   * @param responsible whether this node is the leader and upgrades automatically
   */
  public AutomaticUpgrade(UpgradeService upgrades, StateReader state, BooleanSupplier responsible) {
    this.upgrades = upgrades;
    this.state = state;
    this.responsible = responsible;
  }

  /**
   * Starts an attempt if one is due and none is running. Never blocks.
   *
   * @param executor may wait for peers and a commit
   */
  public void poll(Executor executor) {
    if (responsible.getAsBoolean()
        && state.read(AutomaticUpgrade::isDue)
        && attempting.compareAndSet(false, true)) {
      executor.execute(this::attempt);
    }
  }

  private static boolean isDue(View view) {
    return view.cluster().featureLevel() < FeatureLevel.LATEST
        && OutdatedIssuers.in(view).isEmpty();
  }

  private void attempt() {
    try {
      upgrades.finishIfAutomatic();
    } catch (ProblemException e) {
      LOG.debug("the upgrade can't be finished now: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.warn("failed to finish the upgrade; will keep retrying", e);
    } finally {
      attempting.set(false);
    }
  }
}
