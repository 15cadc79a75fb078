package io.tidemark.http.console;

/**
 * The settings of the web console.
 *
 * @param enabled whether {@code /console} is served; the API reference always is
 */
public record ConsoleConfig(boolean enabled) {}
