package io.tidemark.http.edge;

/**
 * The limit on concurrent blocking requests.
 *
 * @param callsMax how many requests may wait for the node at once; further ones are rejected
 */
public record BlockingLimit(int callsMax) {}
