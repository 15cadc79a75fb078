/** The routes for namespaces, refs, gap reports and decoding IDs. */
@NullMarked
package io.tidemark.http.resource.namespace;

import org.jspecify.annotations.NullMarked;
