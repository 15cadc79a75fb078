package io.tidemark.archive;

import io.tidemark.core.command.Reply;
import io.tidemark.replica.AppliedEntry;
import java.util.List;

/**
 * A log entry with the {@link GrantDigest} of its replies. Each entry has its own, because a replay
 * starts at a base, which may lie within a segment.
 */
public record ArchivedEntry(AppliedEntry entry, long grantDigest) {

  public static ArchivedEntry of(AppliedEntry entry, List<Reply> replies) {
    return new ArchivedEntry(entry, GrantDigest.of(replies));
  }

  public long index() {
    return entry.position().index();
  }
}
