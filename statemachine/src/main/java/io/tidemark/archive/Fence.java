package io.tidemark.archive;

/**
 * Ends a cluster's part of the chain, by taking the number of its next segment. Only a cluster that
 * was restored from the links before it may continue after it.
 *
 * @param previousHash of the last segment that the restore had verified. A running cluster may have
 *     added more: a restore that read each of them first would never overtake it
 */
public record Fence(long number, String previousHash) implements ChainLink {

  /** The size of every fence. Segments are larger, so a listing tells them apart. */
  public static final int BYTES = 82;
}
