package io.tidemark.http.api.archive;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The request that changes the archive's mode.
 *
 * @param mode the new mode
 * @param force leave sync mode without waiting for the archive, which rules out an exact restore.
 *     It has no effect on entering sync mode
 */
public record ArchiveModeRequest(
    @Schema(oneOf = EnabledMode.class) String mode, @Nullable Boolean force) {}
