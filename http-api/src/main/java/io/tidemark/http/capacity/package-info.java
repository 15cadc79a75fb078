/** Bounds the connections, buffers and waiting requests that the clients of one port can hold. */
@NullMarked
package io.tidemark.http.capacity;

import org.jspecify.annotations.NullMarked;
