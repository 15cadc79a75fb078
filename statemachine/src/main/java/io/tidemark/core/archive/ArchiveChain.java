package io.tidemark.core.archive;

import java.util.ArrayList;
import java.util.List;

/**
 * What a cluster knows about its chain of segments. A new leader may lack the entries of the last
 * segment, and a clone has the same cluster id and terms. So each writer logs a random token before
 * its first put, and its segments carry that token.
 *
 * @param fence the number of the fence that this cluster was restored at; 0 for none
 * @param lastSegment a number that the archive is known to have reached; 0 until a writer reports
 *     one
 * @param writers those that may have written the archive's last segment, oldest first
 */
public record ArchiveChain(long fence, long lastSegment, List<Writer> writers) {

  static final ArchiveChain EMPTY = after(0);

  static final int WRITERS_MAX = 16;

  /**
   * A leader that may have written segments.
   *
   * @param lastIndex the last index of its term in this cluster's log; {@link Long#MAX_VALUE} while
   *     the term lasts
   */
  public record Writer(long token, long lastIndex) {}

  public ArchiveChain {
    writers = List.copyOf(writers);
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
    return new ArchiveChain(fence, Math.max(lastSegment, claim.tailNumber()), kept);
  }

  ArchiveChain withTermEndedAt(long index) {
    return new ArchiveChain(
        fence,
        lastSegment,
        writers.stream()
            .map(writer -> new Writer(writer.token(), Math.min(writer.lastIndex(), index)))
            .toList());
  }

  private int indexOf(long token) {
    return writers.stream().map(Writer::token).toList().indexOf(token);
  }
}
