package io.tidemark.http.api.id;

/**
 * The response to erasing a document's reference.
 *
 * @param erased always true
 */
public record ErasedDocumentName(boolean erased) {}
