package io.tidemark.snapshot.encrypted;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Encrypts a stream. The output is only complete after {@link #close}; a reader rejects anything
 * less as truncated. Not thread-safe.
 */
public final class EncryptingOutput extends OutputStream {

  private final OutputStream out;
  private final Chunks chunks;
  private final byte[] plain = new byte[Chunks.PLAIN_BYTES];
  private int filled;
  private long chunkIndex;
  private boolean closed;

  /**
   * Starts an encrypted backup.
   *
   * @param file the path to use in error messages
   * @param out closed when this stream is closed
   */
  public EncryptingOutput(Path file, OutputStream out, BackupKey key, SecureRandom random)
      throws IOException {
    BackupHeader header = key.begin(random);
    this.chunks = new Chunks(key.contentKey(file, header));
    this.out = out;
    out.write(header.bytes());
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int from = offset;
    int left = length;
    while (left > 0) {
      if (filled == plain.length) {
        seal(false);
      }
      int taken = Math.min(left, plain.length - filled);
      System.arraycopy(bytes, from, plain, filled, taken);
      filled += taken;
      from += taken;
      left -= taken;
    }
  }

  private void seal(boolean last) throws IOException {
    out.write(chunks.seal(plain, filled, chunkIndex++, last));
    filled = 0;
  }

  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (out) {
      seal(true);
    }
  }
}
