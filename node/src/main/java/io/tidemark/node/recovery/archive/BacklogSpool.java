package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchivedEntry;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Extends the {@link Backlog} on disk while no segment can be written for lack of a base. Otherwise
 * a busy cluster could outrun every base of a large state. The entries are encrypted as they are in
 * the log. Not thread-safe.
 */
final class BacklogSpool implements Closeable {
  private record Batch(long firstIndex, long lastIndex, long offset, int length) {}

  private final Backlog backlog;
  private final BackupWorkspace workspace;
  private final ArrayDeque<Batch> batches = new ArrayDeque<>();
  private @Nullable RandomAccessFile file;

  BacklogSpool(Backlog backlog, BackupWorkspace workspace) {
    this.backlog = backlog;
    this.workspace = workspace;
  }

  /** Moves entries to disk until the backlog has room, or the disk has none. */
  void fill(long batchBytes) throws IOException {
    List<ArchivedEntry> entries = backlog.excess(batchBytes);
    while (!entries.isEmpty() && hasRoom(batchBytes)) {
      if (file == null) {
        file = workspace.createTemporaryFile();
      }
      byte[] bytes = encode(entries);
      long offset = file.length();
      file.seek(offset);
      file.write(bytes);
      batches.add(
          new Batch(entries.getFirst().index(), entries.getLast().index(), offset, bytes.length));
      backlog.discardThrough(entries.getLast().index());
      entries = backlog.excess(batchBytes);
    }
  }

  /** Leaves half of the spare space, because the cluster refuses new documents without any. */
  private boolean hasRoom(long batchBytes) throws IOException {
    return workspace.spareBytes() > (file == null ? 0 : file.length()) + 2 * batchBytes;
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  /** Like {@link Backlog#after}. Earlier entries on disk are dropped. */
  @Nullable List<ArchivedEntry> after(long index, long batchBytes) throws IOException {
    batches.removeIf(batch -> batch.lastIndex() <= index);
    Batch next = batches.peek();
    if (next == null || file == null) {
      close();
      return backlog.after(index, batchBytes);
    }
    if (next.firstIndex() > index + 1) {
      return null;
    }
    byte[] bytes = new byte[next.length()];
    file.seek(next.offset());
    file.readFully(bytes);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<ArchivedEntry> entries = new ArrayList<>();
    for (long i = next.firstIndex(); i <= next.lastIndex(); i++) {
      entries.add(ArchivedEntry.readFrom(in, i));
    }
    entries.removeIf(entry -> entry.index() <= index);
    return entries;
  }

  private static byte[] encode(List<ArchivedEntry> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (ArchivedEntry entry : entries) {
      entry.writeTo(out);
    }
    return bytes.toByteArray();
  }

  /** Frees the disk space. The spool can be filled again. */
  @Override
  public void close() throws IOException {
    batches.clear();
    try (RandomAccessFile _ = file) {
      file = null;
    }
  }
}
