package io.tidemark.http.api.register;

/**
 * A document that corrects another.
 *
 * @param id its formatted ID
 * @param namespace its namespace
 */
public record CorrectingDocument(String id, String namespace) {}
