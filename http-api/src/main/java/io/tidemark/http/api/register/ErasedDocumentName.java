package io.tidemark.http.api.register;

/**
 * The response to erasing a document's reference.
 *
 * @param erased always true
 */
public record ErasedDocumentName(boolean erased) {}
