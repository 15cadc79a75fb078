/**
 * The hot path, {@code POST /generate}. It is served in the connection's Netty pipeline, before
 * Micronaut's router, which handles all other requests.
 */
@NullMarked
package io.tidemark.http.generate;

import org.jspecify.annotations.NullMarked;
