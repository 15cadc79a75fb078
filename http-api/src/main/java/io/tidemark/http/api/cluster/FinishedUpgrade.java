package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.UpgradeService;

/**
 * A finished upgrade.
 *
 * @param previousLevel the feature level before the request; the same as the current one if the
 *     upgrade was finished already
 * @param featureLevel the cluster's feature level
 */
public record FinishedUpgrade(int previousLevel, int featureLevel) {

  /** Converts the node's result. */
  public static FinishedUpgrade of(UpgradeService.Finished finished) {
    return new FinishedUpgrade(finished.from(), finished.to());
  }
}
