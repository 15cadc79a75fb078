package io.tidemark.redis.keyspace;

/**
 * Asks to create or raise a key, so that its next number is {@code last + 1}.
 *
 * @param ifAbsent whether an existing key is left as it is
 * @param expiring whether the command has an expiry time
 */
public record SetRequest(long last, boolean ifAbsent, boolean expiring) {}
