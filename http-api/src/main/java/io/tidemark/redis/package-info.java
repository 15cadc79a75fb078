/**
 * The Redis protocol, on its own port, so that applications that get numbers with {@code INCR} can
 * get them from the cluster. Commands use the same services as HTTP requests.
 */
@NullMarked
package io.tidemark.redis;

import org.jspecify.annotations.NullMarked;
