package io.tidemark.http.api.event;

/**
 * The identity behind a pseudonym.
 *
 * @param name the pseudonym used in events
 * @param principal the principal behind it
 */
public record Person(String name, String principal) {}
