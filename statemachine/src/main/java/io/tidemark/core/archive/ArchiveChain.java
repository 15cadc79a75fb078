package io.tidemark.core.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster knows about its chain of segments. A new leader may lack the entries of the last
 * segment, and a clone has the same cluster id and terms. So each writer logs a random token before
 * its first put, and its segments carry that token.
 *
 * @param fence the number of the fence that this cluster was restored at; 0 for none
 * @param lastSegment a number that the archive is known to have reached; 0 until a writer reports
 *     one
 * @param writers those that may have written the archive's last segment, oldest first
 * @param locations the addresses that are known to lead to the archive itself, not to a copy; empty
 *     until a leader records them
 */
public record ArchiveChain(
    long fence, long lastSegment, List<Writer> writers, List<String> locations) {

  static final ArchiveChain EMPTY = after(0);

  static final int WRITERS_MAX = 16;

  static final int LOCATIONS_MAX = 16;

  /**
   * A leader that may have written segments.
   *
   * @param lastIndex the last index of its term in this cluster's log; {@link Long#MAX_VALUE} while
   *     the term lasts
   */
  public record Writer(long token, long lastIndex) {}

  public ArchiveChain {
    writers = List.copyOf(writers);
    locations = List.copyOf(locations);
  }

  /** A chain without recorded locations. */
  public ArchiveChain(long fence, long lastSegment, List<Writer> writers) {
    this(fence, lastSegment, writers, List.of());
  }

  /** Returns whether a leader may write at this address, and draw conclusions from its tail. */
  public boolean allows(String location) {
    return locations.isEmpty() || locations.contains(location);
  }

  /** Adds the voters' current locations, and keeps as many former ones as fit. */
  ArchiveChain withLocations(List<String> current) {
    return new ArchiveChain(
        fence,
        lastSegment,
        writers,
        Stream.concat(current.stream(), locations.stream())
            .distinct()
            .limit(LOCATIONS_MAX)
            .toList());
  }

  ArchiveChain withoutLocations() {
    return new ArchiveChain(fence, lastSegment, writers);
  }

  static ArchiveChain after(long fence) {
    return new ArchiveChain(fence, fence, List.of());
  }

  /** Returns whether a segment with this token and last index holds this cluster's history. */
  public boolean covers(long token, long lastIndex) {
    int known = indexOf(token);
    return known >= 0 && lastIndex <= writers.get(known).lastIndex();
  }

  /**
   * Keeps the writer of the last segment, and the newest ones after it, whose puts can land late.
   */
  ArchiveChain with(ArchiveCommand.Claim claim) {
    int tail = Math.max(0, indexOf(claim.tailToken()));
    List<Writer> kept = new ArrayList<>(writers.subList(tail, writers.size()));
    if (indexOf(claim.token()) < 0) {
      kept.add(new Writer(claim.token(), Long.MAX_VALUE));
    }
    if (kept.size() > WRITERS_MAX) {
      kept.remove(1);
    }
    return new ArchiveChain(fence, Math.max(lastSegment, claim.tailNumber()), kept, locations);
  }

  ArchiveChain withTermEndedAt(long index) {
    return new ArchiveChain(
        fence,
        lastSegment,
        writers.stream()
            .map(writer -> new Writer(writer.token(), Math.min(writer.lastIndex(), index)))
            .toList(),
        locations);
  }

  private int indexOf(long token) {
    return writers.stream().map(Writer::token).toList().indexOf(token);
  }
}
