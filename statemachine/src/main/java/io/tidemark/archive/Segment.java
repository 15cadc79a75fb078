package io.tidemark.archive;

import java.util.List;

/**
 * Consecutive entries of the applied log.
 *
 * @param writtenMillis the writer's wall clock
 * @param base the newest complete base
 * @param bytesSinceBase the volume of the log after the base, which tells when the next is due
 * @param firstIndex follows the previous segment's last index, unless the base covers the gap
 * @param entries empty if the segment only names a base, or shows that the cluster is running
 */
public record Segment(
    long number,
    String previousHash,
    Author author,
    long writtenMillis,
    BaseRef base,
    long bytesSinceBase,
    long firstIndex,
    List<ArchivedEntry> entries)
    implements ChainLink {

  /**
   * The leader that wrote a segment.
   *
   * @param token random; tells apart histories that share a cluster id and a term
   */
  public record Author(String archiveId, String clusterId, long term, long token) {}

  public Segment {
    entries = List.copyOf(entries);
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i).index() != firstIndex + i) {
        throw new IllegalArgumentException(
            "entry %d is in the place of %d".formatted(entries.get(i).index(), firstIndex + i));
      }
    }
  }

  /** Returns the last entry's index, or {@code firstIndex - 1} if there are no entries. */
  public long lastIndex() {
    return firstIndex + entries.size() - 1;
  }
}
