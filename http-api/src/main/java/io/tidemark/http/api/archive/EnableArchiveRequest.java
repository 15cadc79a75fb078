package io.tidemark.http.api.archive;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The request that enables the archive.
 *
 * @param mode by default async, or the current mode of an enabled archive
 */
public record EnableArchiveRequest(@Schema(oneOf = EnabledMode.class) @Nullable String mode) {}
