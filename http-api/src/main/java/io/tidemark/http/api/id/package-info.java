/** Generated and decoded IDs, and the numbers of documents. */
@NullMarked
package io.tidemark.http.api.id;

import org.jspecify.annotations.NullMarked;
