package io.tidemark.archive;

import io.tidemark.core.command.Reply;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.Sha256;
import io.tidemark.replica.apply.AppliedEntry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log entry with the {@link GrantDigest} of its replies. Each entry has its own, because a replay
 * starts at a base, which may lie within a segment.
 */
public record ArchivedEntry(AppliedEntry entry, long grantDigest) {

  /**
   * Digests an entry's replies. A digest reveals the numbers to anyone who can nearly guess them,
   * so that of an encrypted entry is hashed with the secret, which every serving cluster has.
   */
  public static ArchivedEntry of(
      AppliedEntry entry, List<Reply> replies, @Nullable ClusterSecret secret) {
    long digest = GrantDigest.of(replies);
    if (secret == null || entry.key() == null) {
      return new ArchivedEntry(entry, digest);
    }
    byte[] hash =
        Sha256.of("grant " + secret.hex() + " " + entry.position().index() + " " + digest);
    return new ArchivedEntry(entry, ByteBuffer.wrap(hash).getLong());
  }

  /** Reads what {@link #writeTo} wrote, from a stream over an array. */
  public static ArchivedEntry readFrom(DataInputStream in, long index) throws IOException {
    return ChainEncoding.readEntry(in, index);
  }

  /** Writes the entry as a segment stores it, without its index. */
  public void writeTo(DataOutputStream out) throws IOException {
    ChainEncoding.writeEntry(out, this);
  }

  /** Returns whether the digest is that of these replies. */
  public boolean matches(List<Reply> replies, @Nullable ClusterSecret secret) {
    return grantDigest == of(entry, replies, secret).grantDigest;
  }

  public long index() {
    return entry.position().index();
  }
}
