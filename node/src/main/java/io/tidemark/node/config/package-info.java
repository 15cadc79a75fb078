/**
 * A node's configuration. Flags override environment variables, which override the file. Everything
 * is validated before the node starts.
 */
@NullMarked
package io.tidemark.node.config;

import org.jspecify.annotations.NullMarked;
