package io.tidemark.core.document;

/**
 * When and by whom a document was cancelled.
 *
 * @param millis replicated time
 * @param by the principal as stored; may be empty
 */
public record Cancellation(long millis, String by) {}
