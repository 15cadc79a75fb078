package io.tidemark.replica.transfer;

import org.jspecify.annotations.Nullable;

/**
 * A follower's response to the offer of a checkpoint.
 *
 * @param complete whether it is ready for the snapshot's file
 * @param doneBytes how much it has downloaded or verified
 * @param mismatch a file that did not match its checksum when downloaded; reported once
 * @param problem why the download is failing, or null
 */
public record DownloadProgress(
    boolean complete, long doneBytes, @Nullable String mismatch, @Nullable String problem) {
  /** The response of a follower that already has the snapshot's entries. */
  public static final DownloadProgress NOT_NEEDED = new DownloadProgress(true, 0, null, null);
}
