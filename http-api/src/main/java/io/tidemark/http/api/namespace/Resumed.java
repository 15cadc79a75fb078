package io.tidemark.http.api.namespace;

import java.util.List;

/**
 * A namespace that was resumed.
 *
 * @param name the namespace
 * @param held true only after a dry run
 * @param lines the lines of the IDs in the request
 */
public record Resumed(String name, boolean held, List<LineEnd> lines) {}
