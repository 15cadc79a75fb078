package io.tidemark.crypto;

import java.io.IOException;
import java.io.OutputStream;
import javax.crypto.spec.SecretKeySpec;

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
   * @param out closed when this stream is closed
   * @param key must not encrypt any other stream
   */
  public EncryptingOutput(OutputStream out, SecretKeySpec key) {
    this.chunks = new Chunks(key);
    this.out = out;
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
