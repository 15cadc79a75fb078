package io.tidemark.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.security.GeneralSecurityException;
import java.util.function.Function;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts what {@link EncryptingOutput} wrote, returning only authenticated bytes. Not
 * thread-safe.
 */
public final class DecryptingInput extends InputStream {

  private final Function<String, RuntimeException> broken;
  private final PushbackInputStream in;
  private final Chunks chunks;
  private byte[] plain = new byte[0];
  private int taken;
  private long chunkIndex;
  private boolean ended;

  /**
   * @param broken creates the exception for a stream that "was cut off" or "is torn or was changed"
   */
  public DecryptingInput(
      InputStream in, SecretKeySpec key, Function<String, RuntimeException> broken) {
    this.broken = broken;
    this.in = new PushbackInputStream(in);
    this.chunks = new Chunks(key);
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
      throw broken.apply(
          ended && looksTruncated(sealed) ? "was cut off" : "is torn or was changed");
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
