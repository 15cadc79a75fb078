package io.tidemark.archive;

import org.jspecify.annotations.Nullable;

/**
 * Names a base: a complete backup in the archive, in the format of a backup file.
 *
 * @param firstSegment a replay from this base needs no segment with a lower number
 * @param index the last entry that it includes
 * @param token its writer's, so that the bases of two histories never share a key
 * @param sizeBytes the size of the stored object
 * @param masterKeyId null unless it is encrypted
 */
public record BaseRef(
    long firstSegment,
    long index,
    long token,
    long sizeBytes,
    long createdMillis,
    @Nullable String masterKeyId) {

  public String key() {
    return ArchiveKeys.base(firstSegment, index, token);
  }
}
