package io.tidemark.http.api.register;

/**
 * The result of deleting series.
 *
 * @param deleted how many of them existed
 */
public record DeletedSeries(int deleted) {}
