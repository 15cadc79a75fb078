package io.tidemark.node.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of loading an issuer's configuration.
 *
 * @param config null if the issuer must not start
 * @param messages the errors if it must not, otherwise the warnings
 * @param values the effective settings by their names in the file, with secrets hidden
 */
public record LoadedIssuerConfig(
    @Nullable IssuerConfig config, List<String> messages, Map<String, String> values) {
  public LoadedIssuerConfig {
    messages = List.copyOf(messages);
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }
}
