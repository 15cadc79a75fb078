package io.tidemark.http.api.cluster;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The software that a node runs.
 *
 * @param version the release
 * @param build the commit
 * @param java the JVM's version; not in the document, because generated Java clients would not
 *     compile
 */
public record Version(String version, String build, @Schema(hidden = true) String java) {}
