package io.tidemark.node.recovery.archive;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the archive, as one node sees it. Serialized between nodes; fields may be added.
 *
 * @param node the reporting node
 * @param location its archive setting; null if it has none
 * @param writing whether it leads a cluster that archives. If not, it knows no progress and no lag
 * @param archivedIndex the last log index that a restore would reach; -1 if none is known
 * @param lagEntries how many applied entries are not archived
 * @param lagMillis for how long the oldest of them has waited
 * @param lastSegment the number of the newest segment; 0 if none is known
 * @param base the base that this segment names; null if a restore from it would fail
 * @param upload the base that is being written
 * @param error why the last attempt failed; null after a success
 * @param damage what the leader found damaged in the last hour, even if it is repaired
 * @param putFailures the failed attempts of this process to write to the archive
 * @param masterKeys the ids of the master keys that retained objects are known to need
 * @param masterKeysComplete whether they need no others; null from a version that doesn't report it
 * @param plaintext whether any retained object is not encrypted
 */
public record ArchiveStatus(
    String node,
    @Nullable String location,
    boolean writing,
    long archivedIndex,
    long lagEntries,
    long lagMillis,
    long lastSegment,
    @Nullable Base base,
    @Nullable Upload upload,
    @Nullable String error,
    @Nullable String damage,
    long putFailures,
    List<String> masterKeys,
    @Nullable Boolean masterKeysComplete,
    boolean plaintext) {

  /** Part of the {@link #error} if segments are written, but the last base failed. */
  public static final String BASE_FAILED = "a base was not written";

  /** Part of the {@link #error} if segments are written, but a restore needs a new base. */
  public static final String BASE_PENDING = "a new base is being written";

  /** A complete base backup of the state at a log index. */
  public record Base(long index, long createdMillis, long sizeBytes) {}

  /** A base backup in progress. Its size is 0 while the snapshot is being taken. */
  public record Upload(long writtenBytes, long sizeBytes) {}

  /** Returns the status of a node that doesn't write the archive. */
  public static ArchiveStatus idle(String node, @Nullable String location, long putFailures) {
    return new ArchiveStatus(
        node,
        location,
        false,
        -1,
        0,
        0,
        0,
        null,
        null,
        null,
        null,
        putFailures,
        List.of(),
        false,
        false);
  }
}
