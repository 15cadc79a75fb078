package io.tidemark.node.recovery.archive.restore;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.Segment;
import io.tidemark.core.state.View;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.snapshot.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads an archive for a running node, and changes nothing.
 *
 * @param directory for a replay's exclusive use; it need not exist
 */
public record ArchiveReader(MasterKeys keys, Path directory, RestoreClock clock) {
  /** A replay holds the base, and a store that is built from it. The node needs room as well. */
  private static final int SPACE_FACTOR = 4;

  /** Returns the last segment, even if a fence follows it, or null if the location is empty. */
  public @Nullable Segment lastSegment(ObjectStore store) throws IOException {
    if (store.list(ArchiveKeys.SEGMENTS, "", 1).isEmpty()) {
      return null;
    }
    Chain chain = new Chain(store, Progress.NONE, clock);
    return chain.lastSegment(chain.tail(null));
  }

  /** Replays the archive up to a segment, and queries the resulting state. */
  public <R> R read(ObjectStore store, Segment last, Function<View, R> query) throws IOException {
    DurableFiles.deleteTree(directory);
    PrivateFiles.createDirectory(directory);
    Chain chain = new Chain(store, Progress.NONE, clock);
    try (Replay replay = new Replay(chain, keys, directory.resolve("replica"), Progress.NONE)) {
      long needed = SPACE_FACTOR * (last.base().sizeBytes() + last.bytesSinceBase());
      if (Files.getFileStore(directory).getUsableSpace() < needed) {
        throw new IOException("%s needs %d MiB of free space".formatted(directory, needed >> 20));
      }
      replay.advanceTo(last);
      return replay.replica().read(query);
    } finally {
      DurableFiles.deleteTree(directory);
    }
  }
}
