package io.tidemark.archive;

import io.tidemark.core.command.Reply;
import io.tidemark.replica.AppliedEntry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * A log entry with the {@link GrantDigest} of its replies. Each entry has its own, because a replay
 * starts at a base, which may lie within a segment.
 */
public record ArchivedEntry(AppliedEntry entry, long grantDigest) {

  public static ArchivedEntry of(AppliedEntry entry, List<Reply> replies) {
    return new ArchivedEntry(entry, GrantDigest.of(replies));
  }

  /** Reads what {@link #writeTo} wrote, from a stream over an array. */
  public static ArchivedEntry readFrom(DataInputStream in, long index) throws IOException {
    return ChainEncoding.readEntry(in, index);
  }

  /** Writes the entry as a segment stores it, without its index. */
  public void writeTo(DataOutputStream out) throws IOException {
    ChainEncoding.writeEntry(out, this);
  }

  public long index() {
    return entry.position().index();
  }
}
