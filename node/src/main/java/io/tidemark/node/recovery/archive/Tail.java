package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The end of the archive's chain, without its entries.
 *
 * @param number 0 if the archive is empty
 * @param segment null for a fence, or if the archive is empty
 */
record Tail(long number, String hash, @Nullable Header segment) {
  static final Tail EMPTY = new Tail(0, ChainLink.NO_HASH, null);

  /** What the next segment needs to know about a {@link Segment}. */
  record Header(
      Segment.Author author,
      BaseRef base,
      long bytesSinceBase,
      long lastIndex,
      long writtenMillis) {}

  static Tail of(ChainLink link, byte[] bytes) {
    return new Tail(
        link.number(),
        ChainLink.hashOf(bytes),
        link instanceof Segment last
            ? new Header(
                last.author(),
                last.base(),
                last.bytesSinceBase(),
                last.lastIndex(),
                last.writtenMillis())
            : null);
  }

  /**
   * Reads the link with the highest number. Returns {@link #EMPTY} if all are below {@code from}.
   */
  private static Tail find(ObjectStore store, long from) throws IOException {
    AtomicLong highest = new AtomicLong();
    store.forEach(
        ArchiveKeys.SEGMENTS,
        ArchiveKeys.segment(Math.max(0, from - 1)),
        object -> ArchiveKeys.numberOf(object.key()).ifPresent(highest::set));
    return highest.get() == 0 ? EMPTY : read(store, highest.get());
  }

  private static Tail read(ObjectStore store, long number) throws IOException {
    String key = ArchiveKeys.segment(number);
    byte[] bytes = store.get(key).orElseThrow(() -> new IOException(key + " is missing"));
    try {
      return of(ChainLink.decode(number, bytes), bytes);
    } catch (BrokenArchiveException e) {
      throw new IOException(
          e.getMessage()
              + "; put an intact copy back, or run 'tidemark archive disable --force', restart"
              + " the voters with an empty location, and enable the archive again",
          e);
    }
  }

  /**
   * Reads the tail of the archive that the record describes, whichever history wrote it.
   *
   * @param seen a number that the archive is known to have reached
   * @throws IOException also if this location doesn't hold that archive
   */
  static Tail require(ObjectStore store, ArchiveRecord record, long seen) throws IOException {
    long known = Math.max(seen, record.chain().lastSegment());
    Tail tail = find(store, known);
    if (tail.number() < known) {
      throw new IOException(
          "the location lacks segment %d of this cluster's archive; check --archive, and that its volume is mounted"
              .formatted(known));
    }
    // A fence doesn't name its archive, and another cluster's must not halt this one.
    Tail named = tail;
    while (named.segment() == null && named.number() > 0) {
      named = read(store, named.number() - 1);
    }
    if (named.segment() != null && !named.segment().author().archiveId().equals(record.id())) {
      throw new IOException(
          "the location holds the archive of another cluster, %s; check --archive"
              .formatted(named.segment().author().clusterId()));
    }
    return tail;
  }

  /** Returns whether the last segment that the record knows of is readable, and of its archive. */
  static boolean hasRecordedSegment(ObjectStore store, ArchiveRecord record) {
    try {
      Header header = read(store, record.chain().lastSegment()).segment();
      return header != null && header.author().archiveId().equals(record.id());
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns whether the cluster with this record may write the next link. */
  boolean belongsTo(ArchiveRecord record) {
    return segment == null
        ? number == record.chain().fence()
        : record.chain().covers(segment.author().token(), segment.lastIndex());
  }
}
