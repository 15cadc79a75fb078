/** Generated and decoded IDs. */
@NullMarked
package io.tidemark.http.api.id;

import org.jspecify.annotations.NullMarked;
