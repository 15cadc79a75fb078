package io.tidemark.http.api.archive;

import org.jspecify.annotations.Nullable;

/**
 * The request that disables the archive.
 *
 * @param force don't wait for the archive, which rules out an exact restore
 */
public record DisableArchiveRequest(@Nullable Boolean force) {}
