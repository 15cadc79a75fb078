/**
 * {@code tidemark cluster}, {@code member} and {@code node}: cluster status, membership changes and
 * draining.
 */
@NullMarked
package io.tidemark.tools.cluster;

import org.jspecify.annotations.NullMarked;
