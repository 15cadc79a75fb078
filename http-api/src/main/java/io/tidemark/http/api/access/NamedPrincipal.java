package io.tidemark.http.api.access;

/**
 * A principal and its name.
 *
 * @param principal as documents and events record it, such as {@code key:4k2j9x0s7dq1mzbe}
 * @param name the description of its key
 */
public record NamedPrincipal(String principal, String name) {}
