package io.tidemark.http.api.register;

/**
 * Skipped numbers that have a reason.
 *
 * @param name the namespace
 * @param first the first number, as the template prints it
 * @param last the last number, as the template prints it
 * @param reason the reason as given
 */
public record ExplainedGap(String name, String first, String last, String reason) {}
