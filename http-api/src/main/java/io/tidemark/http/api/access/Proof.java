package io.tidemark.http.api.access;

/**
 * The file whose content proves ownership of a node.
 *
 * @param file a path on the node's disk
 */
public record Proof(String file) {}
