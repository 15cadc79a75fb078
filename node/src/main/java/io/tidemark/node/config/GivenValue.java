package io.tidemark.node.config;

/**
 * The raw value of a setting, and its source.
 *
 * @param origin {@code --http}, {@code TIDEMARK_HTTP}, {@code node.yaml:3}
 */
record GivenValue(String value, String origin) {}
