package io.tidemark.http.api.lease;

/**
 * The response to the release of a lease.
 *
 * @param released false if the lease was free or had another holder
 */
public record ReleasedLease(boolean released) {}
