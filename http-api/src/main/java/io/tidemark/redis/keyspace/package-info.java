/**
 * The namespaces behind Redis keys and hashes: finding, creating, reading, incrementing and raising
 * them for a caller. Knows nothing of the commands' syntax or responses.
 */
@NullMarked
package io.tidemark.redis.keyspace;

import org.jspecify.annotations.NullMarked;
