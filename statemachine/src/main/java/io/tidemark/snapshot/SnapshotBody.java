package io.tidemark.snapshot;

import io.tidemark.core.value.Sha256;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Streams the bytes of a snapshot file up to its trailer, and computes their checksum. Not
 * thread-safe.
 */
final class SnapshotBody extends InputStream {

  private final Path file;
  private final long sizeBytes;
  private final InputStream in;
  private final MessageDigest digest = Sha256.begin();
  private final Progress progress;
  private long leftBytes;

  SnapshotBody(SnapshotSource source) throws IOException {
    this.file = source.file();
    this.progress = source.progress();
    this.sizeBytes = source.sizeBytes();
    this.leftBytes = sizeBytes - Sha256.BYTES;
    if (leftBytes <= 0) {
      throw BrokenSnapshotException.of(
          file, "has only %d bytes: it was cut off".formatted(sizeBytes));
    }
    this.in = source.open();
  }

  /** Returns the size of the whole file. */
  long sizeBytes() {
    return sizeBytes;
  }

  /** Returns how many bytes before the trailer have not been read yet. */
  long leftBytes() {
    return leftBytes;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) == -1 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    if (leftBytes == 0) {
      return -1;
    }
    int read = in.read(buffer, offset, (int) Math.min(length, leftBytes));
    if (read == -1) {
      throw new EOFException("the file became shorter while it was read");
    }
    digest.update(buffer, offset, read);
    leftBytes -= read;
    progress.advance(read);
    return read;
  }

  /** Reads the rest of the file, verifies the checksum in the trailer, and returns it in hex. */
  String requireChecksum() throws IOException {
    transferTo(OutputStream.nullOutputStream());
    byte[] written = in.readNBytes(Sha256.BYTES);
    byte[] found = digest.digest();
    if (!Arrays.equals(written, found)) {
      throw BrokenSnapshotException.of(
          file,
          "is torn or was changed: its checksum is %s, but its bytes give %s"
              .formatted(HexFormat.of().formatHex(written), HexFormat.of().formatHex(found)));
    }
    return HexFormat.of().formatHex(found);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
