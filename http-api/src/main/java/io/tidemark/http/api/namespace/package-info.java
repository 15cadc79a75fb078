/** Namespaces, their rules and their high-water marks. */
@NullMarked
package io.tidemark.http.api.namespace;

import org.jspecify.annotations.NullMarked;
