package io.tidemark.http.resource.cluster;

/**
 * Identifies the running software.
 *
 * @param version such as {@code 0.1.0}
 * @param build the source revision
 */
public record Release(String version, String build) {}
