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
  private final long plainBytesMin;
  private int filled;

  /** How many bytes of the current chunk a flush has already written. */
  private int flushed;

  private long chunkIndex;
  private boolean closed;

  /**
   * @param out closed when this stream is closed
   * @param key must not encrypt any other stream
   */
  public EncryptingOutput(OutputStream out, SecretKeySpec key) {
    this(out, key, 0);
  }

  /**
   * Creates a stream that can {@link #flush} an incomplete chunk.
   *
   * @param plainBytesMin a lower bound on the bytes that are written before the stream is closed
   */
  public EncryptingOutput(OutputStream out, SecretKeySpec key, long plainBytesMin) {
    this.plainBytesMin = plainBytesMin;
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

  /**
   * Writes the start of the current chunk, unless it may be the last one, whose nonce differs. GCM
   * encrypts in counter mode, so these are the same bytes that the complete chunk starts with. The
   * tag of the incomplete chunk must never be written: two tags for one nonce allow forgeries.
   */
  @Override
  public void flush() throws IOException {
    if (closed) {
      return;
    }
    if (flushed < filled && (chunkIndex + 1) * plain.length < plainBytesMin) {
      out.write(chunks.seal(plain, filled, chunkIndex, false), flushed, filled - flushed);
      flushed = filled;
    }
    out.flush();
  }

  private void seal(boolean last) throws IOException {
    if (last && flushed > 0) {
      throw new IOException(
          "the stream ends before its announced %d bytes".formatted(plainBytesMin));
    }
    byte[] sealed = chunks.seal(plain, filled, chunkIndex++, last);
    out.write(sealed, flushed, sealed.length - flushed);
    filled = 0;
    flushed = 0;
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
