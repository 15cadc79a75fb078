package io.tidemark.http.api.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The request that drains a member.
 *
 * @param force drain it even if no other voter is serving
 */
public record DrainRequest(@Nullable Boolean force) {}
