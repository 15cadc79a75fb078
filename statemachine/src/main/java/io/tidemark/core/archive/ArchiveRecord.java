package io.tidemark.core.archive;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's archive setting. It is absent if the archive was never enabled.
 *
 * @param id identifies the archive; restored clusters that continue it keep the id
 * @param mode the mode in effect, also while a change is pending
 * @param forced whether this cluster has ever left {@code sync} without waiting for the archive
 * @param conflict why the cluster has halted for good, if it has
 */
public record ArchiveRecord(
    String id,
    ArchiveMode mode,
    @Nullable Pending pending,
    boolean forced,
    ArchiveChain chain,
    @Nullable ArchiveConflict conflict,
    RestoreMark restoreMark) {

  /** Where the record is stored. */
  public static final TableId<OneRow, ArchiveRecord> TABLE =
      new TableId<>("archive", 62, FeatureLevel.ARCHIVE, 1);

  /**
   * A change of the mode that takes effect once the archive knows of it.
   *
   * @param index the entry that announced it
   */
  public record Pending(ArchiveMode mode, long index) {}

  /** Marks the state in a file that was restored from the archive. */
  public enum RestoreMark {
    /** The state of a running cluster, or of its backup. */
    NONE,
    /** The old cluster may have issued IDs that the state lacks. */
    INEXACT,
    /** The state has everything that the old cluster acknowledged. */
    EXACT
  }

  /** Returns the record, or null if the archive was never enabled. */
  public static @Nullable ArchiveRecord of(View view) {
    return view.table(TABLE).get(OneRow.KEY);
  }

  /** Returns the mode in effect. */
  public static ArchiveMode modeOf(View view) {
    ArchiveRecord archive = of(view);
    return archive == null ? ArchiveMode.OFF : archive.mode();
  }

  public boolean isEnabled() {
    return mode != ArchiveMode.OFF;
  }

  /** Returns whether replies and reads wait for the archive. */
  public boolean isGated() {
    return mode == ArchiveMode.SYNC;
  }

  /**
   * Returns whether, in an archive that ends with this state, only force can have opened the gate.
   */
  public boolean allowsExactRestore() {
    return isGated() && pending == null;
  }

  ArchiveRecord withMode(ArchiveMode next) {
    return new ArchiveRecord(id, next, null, forced, chain, conflict, restoreMark);
  }

  ArchiveRecord withForcedMode(ArchiveMode next) {
    return new ArchiveRecord(id, next, null, forced || isGated(), chain, conflict, restoreMark);
  }

  ArchiveRecord withPending(Pending next) {
    return new ArchiveRecord(id, mode, next, forced, chain, conflict, restoreMark);
  }

  ArchiveRecord withChain(ArchiveChain next) {
    return new ArchiveRecord(id, mode, pending, forced, next, conflict, restoreMark);
  }

  ArchiveRecord withConflict(ArchiveConflict next) {
    return new ArchiveRecord(id, mode, pending, forced, chain, next, restoreMark);
  }

  /** Returns the setting of a cluster that continues the archive after a fence. */
  ArchiveRecord after(long fence, RestoreMark mark) {
    return new ArchiveRecord(id, mode, null, false, ArchiveChain.after(fence), null, mark);
  }
}
