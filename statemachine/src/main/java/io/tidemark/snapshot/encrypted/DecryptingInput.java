package io.tidemark.snapshot.encrypted;

import io.tidemark.snapshot.BrokenSnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/**
 * Decrypts what {@link EncryptingOutput} wrote, returning only authenticated bytes. Not
 * thread-safe.
 */
final class DecryptingInput extends InputStream {

  private final Path file;
  private final PushbackInputStream in;
  private final Chunks chunks;
  private byte[] plain = new byte[0];
  private int taken;
  private long chunkIndex;
  private boolean ended;

  /**
   * @param in positioned after the header
   */
  DecryptingInput(Path file, InputStream in, Chunks chunks) {
    this.file = file;
    this.in = new PushbackInputStream(in);
    this.chunks = chunks;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) == -1 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (taken == plain.length) {
      if (ended) {
        return -1;
      }
      next();
    }
    int count = Math.min(length, plain.length - taken);
    System.arraycopy(plain, taken, buffer, offset, count);
    taken += count;
    return count;
  }

  private void next() throws IOException {
    byte[] sealed = in.readNBytes(Chunks.SEALED_BYTES);
    int following = in.read();
    if (following != -1) {
      in.unread(following);
    }
    ended = following == -1;
    try {
      plain = chunks.open(sealed, chunkIndex, ended);
    } catch (GeneralSecurityException _) {
      throw BrokenSnapshotException.of(
          file, ended && looksTruncated(sealed) ? "was cut off" : "is torn or was changed");
    }
    taken = 0;
    chunkIndex++;
  }

  /**
   * Returns whether the file looks truncated: this is a valid non-final chunk, or shorter than a
   * tag.
   */
  private boolean looksTruncated(byte[] sealed) {
    try {
      chunks.open(sealed, chunkIndex, false);
      return true;
    } catch (GeneralSecurityException _) {
      return sealed.length < Chunks.TAG_BYTES;
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
