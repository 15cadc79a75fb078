/** Namespaces, their rules and their gaps. */
@NullMarked
package io.tidemark.http.api.namespace;

import org.jspecify.annotations.NullMarked;
