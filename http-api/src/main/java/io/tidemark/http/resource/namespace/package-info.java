/** The routes for namespaces, their high-water marks, and decoding IDs. */
@NullMarked
package io.tidemark.http.resource.namespace;

import org.jspecify.annotations.NullMarked;
