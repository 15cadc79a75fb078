package io.tidemark.node.service;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The IDs of an idempotent request.
 *
 * @param replayed whether they are replayed from an earlier request
 * @param until how long a retry returns the same IDs; empty if it always does
 */
public record IdempotentIds(List<String> ids, boolean replayed, Optional<Instant> until) {}
