package io.tidemark.http.api.access;

import io.tidemark.http.json.DurationString;
import org.jspecify.annotations.Nullable;

/**
 * The request that replaces a key's secret.
 *
 * @param overlap how long the old secret stays valid, such as 24h
 */
public record RotateRequest(@DurationString @Nullable String overlap) {}
