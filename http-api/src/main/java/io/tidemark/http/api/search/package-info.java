/** The response of a search. */
@NullMarked
package io.tidemark.http.api.search;

import org.jspecify.annotations.NullMarked;
