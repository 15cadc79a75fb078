package io.tidemark.replica;

import io.tidemark.core.encryption.WrappedKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far one member's files are encrypted with the cluster's current key.
 *
 * @param current the key in the member's applied state; null if the cluster is not encrypted
 * @param inUse the keys that its files are known to need; it may be incomplete unless nothing is
 *     pending
 * @param clearData whether some of its files are, or may be, not encrypted
 * @param pending what remains to be done; empty once all files use the current key
 * @param rewriteBytes about how much more disk space a new data key needs for a while
 */
public record DataKeyStatus(
    @Nullable WrappedKey current,
    Set<WrappedKey> inUse,
    boolean clearData,
    String pending,
    long rewriteBytes) {
  /** What the node must propose, so that the work can go on in an idle cluster. */
  public enum Need {
    NOTHING,
    /** Any entry, because the apply thread takes the next step. */
    ENTRY,
    /** Enough entries to fill the open log segment. */
    PADDING
  }

  public DataKeyStatus {
    inUse = Set.copyOf(inUse);
  }
}
