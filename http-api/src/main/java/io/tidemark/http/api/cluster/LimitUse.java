package io.tidemark.http.api.cluster;

/**
 * A limit and its use.
 *
 * @param used how many records are stored
 * @param limit the number at which new ones are refused
 */
public record LimitUse(long used, long limit) {}
