package io.tidemark.http.api.register;

/**
 * The result of seeding series.
 *
 * @param created how many of them were unused or deleted
 */
public record SeededSeries(int created) {}
