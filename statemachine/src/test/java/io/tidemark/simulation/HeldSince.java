package io.tidemark.simulation;

/**
 * When a holding was proposed, by its machine's clocks and in true time.
 *
 * @param trueMillis used only by the checker
 */
record HeldSince(long monotonicMillis, long bootMillis, long trueMillis) {}
