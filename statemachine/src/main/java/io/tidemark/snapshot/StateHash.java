package io.tidemark.snapshot;

import io.tidemark.core.state.View;
import io.tidemark.core.value.Sha256;
import io.tidemark.encoding.Schema;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Computes SHA-256 over all rows in their snapshot encoding. Two nodes that have applied the log to
 * the same position have the same hash.
 */
public final class StateHash {

  private StateHash() {}

  /** Returns the hash of the view's state, as 64 lower-case hex digits. */
  public static String of(View view) {
    MessageDigest digest = Sha256.begin();
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(
                new DigestOutputStream(OutputStream.nullOutputStream(), digest)))) {
      new RowOutput(out, Schema.CURRENT).write(view);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to nowhere failed", e);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
