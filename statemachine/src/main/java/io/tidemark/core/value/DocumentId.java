package io.tidemark.core.value;

/**
 * Names a document within its tenant.
 *
 * @param id exactly as it was printed
 */
public record DocumentId(NamespaceName namespace, String id) {}
