/** The audit log, its checkpoints and its pseudonyms. */
@NullMarked
package io.tidemark.http.api.event;

import org.jspecify.annotations.NullMarked;
