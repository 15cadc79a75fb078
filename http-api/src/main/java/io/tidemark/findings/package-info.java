/**
 * Judges the health of a cluster, for both {@code GET /v1/cluster/findings} and {@code tidemark
 * check}.
 */
@NullMarked
package io.tidemark.findings;

import org.jspecify.annotations.NullMarked;
