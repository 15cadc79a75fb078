package io.tidemark.http.api.event;

/**
 * The response to the erasure of an identity.
 *
 * @param erased whether the identity was stored
 */
public record ErasedPerson(boolean erased) {}
