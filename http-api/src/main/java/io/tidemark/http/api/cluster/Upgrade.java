package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.UpgradeService;
import java.util.List;

/**
 * The state of an upgrade.
 *
 * @param featureLevel the cluster's feature level
 * @param targetLevel the highest level that any member supports
 * @param rollbackPossible whether members can still return to a release that supports only the
 *     current level; false once the upgrade is finished
 * @param obstacles why the upgrade can't be finished now; empty if it can, or is finished
 * @param members every voter and listener
 */
public record Upgrade(
    int featureLevel,
    int targetLevel,
    boolean rollbackPossible,
    List<String> obstacles,
    List<UpgradeMember> members) {

  /** Converts the node's result. */
  public static Upgrade of(UpgradeService.Progress progress) {
    return new Upgrade(
        progress.level(),
        progress.targetLevel(),
        !progress.isFinished(),
        progress.obstacles(),
        progress.members().stream().map(UpgradeMember::of).toList());
  }
}
