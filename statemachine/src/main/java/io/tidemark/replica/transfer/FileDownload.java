package io.tidemark.replica.transfer;

import io.tidemark.core.value.Sha256;
import io.tidemark.replica.disk.CheckpointStorage;
import io.tidemark.snapshot.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Downloads the files of one checkpoint, one chunk at a time. A file grows under the name {@code
 * NAME.part}, from which a later attempt resumes. Not thread-safe.
 */
final class FileDownload {
  static final String PARTIAL = ".part";
  static final int CHUNK_BYTES_MIN = 32 << 10;

  /**
   * Chunks shrink when one takes longer than this. With one in flight, that bounds how long
   * heartbeats queue behind them on a slow link.
   */
  private static final long CHUNK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  /** A single large fsync would delay those of the Raft log. */
  private static final long UNSYNCED_BYTES_MAX = 16 << 20;

  /** Enough for more than 100,000 files. */
  private static final long MANIFEST_BYTES_MAX = 16 << 20;

  /** Thrown when a downloaded file does not match its checksum. The file has been deleted. */
  static final class MismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    final String file;

    MismatchException(String file) {
      super("the download of %s does not match its checksum".formatted(file));
      this.file = file;
    }
  }

  /** Receives the number of bytes of the current file that are done. Throws to cancel. */
  @FunctionalInterface
  interface Progress {
    void reached(long fileBytes) throws IOException;
  }

  private final CheckpointStorage storage;
  private final CheckpointSource source;
  private final String manifestId;
  private final TransferEvents events;
  private int chunkBytes = CHUNK_BYTES_MIN;

  FileDownload(
      CheckpointStorage storage,
      CheckpointSource source,
      String manifestId,
      TransferEvents events) {
    this.storage = storage;
    this.source = source;
    this.manifestId = manifestId;
    this.events = events;
  }

  /** Stores the manifest, unless an intact copy is present, and returns it. */
  Manifest fetchManifest(Progress progress) throws IOException {
    fetch(Manifest.storedName(manifestId), manifestId, MANIFEST_BYTES_MAX, progress);
    return Manifest.read(storage.directory(), manifestId);
  }

  /** Stores a file, unless an intact copy is present. */
  void fetch(Manifest.Entry file, Progress progress) throws IOException {
    fetch(file.storedName(), file.checksum(), file.sizeBytes(), progress);
  }

  private void fetch(String name, String checksum, long bytesMax, Progress progress)
      throws IOException {
    Path stored = storage.directory().resolve(name);
    if (Files.exists(stored) && matches(digestOf(stored, progress), checksum)) {
      return;
    }
    Path partial = stored.resolveSibling(name + PARTIAL);
    boolean intact;
    try (FileChannel out =
        FileChannel.open(partial, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      MessageDigest digest = digestOf(partial, progress);
      append(name, bytesMax, out, digest, progress);
      intact = matches(digest, checksum);
      out.force(true);
    }
    if (!intact) {
      Files.delete(partial);
      throw new MismatchException(name);
    }
    storage.addDownloaded(partial, name);
  }

  private void append(
      String name, long bytesMax, FileChannel out, MessageDigest digest, Progress progress)
      throws IOException {
    long size = out.size();
    long synced = size;
    while (size < bytesMax) {
      byte[] chunk = read(name, size, bytesMax - size);
      if (chunk.length == 0) {
        return;
      }
      ByteBuffer buffer = ByteBuffer.wrap(chunk);
      while (buffer.hasRemaining()) {
        size += out.write(buffer);
      }
      digest.update(chunk);
      if (size - synced >= UNSYNCED_BYTES_MAX) {
        out.force(false);
        synced = size;
      }
      events.checkpointReceived(chunk.length);
      progress.reached(size);
    }
  }

  private byte[] read(String name, long offset, long remaining) throws IOException {
    long began = System.nanoTime();
    byte[] chunk = source.read(manifestId, name, offset, (int) Math.min(chunkBytes, remaining));
    long nanos = System.nanoTime() - began;
    if (nanos > CHUNK_NANOS_MAX) {
      chunkBytes = Math.max(CHUNK_BYTES_MIN, chunkBytes / 2);
    } else if (nanos < CHUNK_NANOS_MAX / 2 && chunk.length == chunkBytes) {
      chunkBytes = Math.min(CheckpointSender.CHUNK_BYTES_MAX, chunkBytes * 2);
    }
    return chunk;
  }

  private static MessageDigest digestOf(Path file, Progress progress) throws IOException {
    MessageDigest digest = Sha256.begin();
    byte[] buffer = new byte[1 << 16];
    long done = 0;
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        digest.update(buffer, 0, read);
        done += read;
        progress.reached(done);
      }
    }
    return digest;
  }

  private static boolean matches(MessageDigest digest, String checksum) {
    return HexFormat.of().formatHex(digest.digest()).equals(checksum);
  }
}
