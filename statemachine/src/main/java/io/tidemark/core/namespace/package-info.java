/** Namespaces and the rules that define their IDs. */
@NullMarked
package io.tidemark.core.namespace;

import org.jspecify.annotations.NullMarked;
