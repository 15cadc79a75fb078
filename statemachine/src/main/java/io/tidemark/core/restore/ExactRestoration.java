package io.tidemark.core.restore;

import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.Membership;
import java.util.Collections;

/**
 * Continues a state that has everything that its cluster acknowledged. It raises the epoch, and
 * clears the members, their current incarnations and the data key. The rest stays, as after a loss
 * of quorum:
 *
 * <ol>
 *   <li>Marks and the ends of windows cover every issued ID, so nothing is skipped. The floor and
 *       holds of earlier restores still apply.
 *   <li>API keys stay, because an idempotency key is scoped to its principal: with a new API key, a
 *       retry would get a second number.
 *   <li>Open transactions and leases go on. The higher epoch ends only the leases of issuers.
 *   <li>The archive stays in {@code sync}, so only one successor of a fence ever replies.
 * </ol>
 */
public record ExactRestoration(String clusterId) implements Fork {

  @Override
  public void applyTo(Tables tables) {
    ArchiveRecord archive = ArchiveRecord.of(tables);
    if (archive == null || archive.restoreMark() != RestoreMark.EXACT) {
      throw new IllegalStateException("the backup is not marked as exact, so it needs bounds");
    }
    ClusterRecord backup = tables.cluster();
    String unusable = Restoration.whyUnusable(backup);
    if (unusable != null) {
      throw new IllegalStateException(unusable);
    }
    TimeStepRecord.restore(tables);
    EncryptionRules.clear(tables);
    ArchiveRules.restore(tables);
    Transition transition = new Transition(restored(backup), tables);
    // Nodes are restored at different times, so the event can't have the time of the restore.
    EventRules.restored(transition, backup, backup.replicatedTimeMillis());
    transition.finish(Restoration.BEGIN);
  }

  private ClusterRecord restored(ClusterRecord backup) {
    return new ClusterRecord(
        clusterId,
        backup.epoch() + 1,
        backup.featureLevel(),
        Restoration.BEGIN,
        backup.replicatedTimeMillis(),
        backup.nextIncarnation(),
        backup.nextNamespaceNumber(),
        backup.rows(),
        backup.rowsMax(),
        Membership.NOTHING,
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        backup.secret(),
        backup.lineage(),
        backup.floor());
  }
}
