/** The requests and responses of the archive. */
@NullMarked
package io.tidemark.http.api.archive;

import org.jspecify.annotations.NullMarked;
