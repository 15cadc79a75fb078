package io.tidemark.http.api.namespace;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Examples of the IDs that a rule produces.
 *
 * @param name the namespace
 * @param period the current period
 * @param examples example IDs; they are not reserved
 * @param warnings potential problems with such IDs
 */
public record Preview(
    String name, @Nullable String period, List<String> examples, List<String> warnings) {}
