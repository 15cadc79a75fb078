package io.tidemark.tools.access;

import io.tidemark.tools.client.MayBeEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code key create} and {@code key update} share. */
final class ApiKeyOptions {
  @Option(
      names = "--namespace",
      split = ",",
      paramLabel = "NAME",
      description =
          "Restrict the key to exactly these namespaces. A trailing * matches any suffix.")
  private List<String> namespaces = List.of();

  @MayBeEmpty
  @Option(
      names = "--description",
      paramLabel = "TEXT",
      description = "A note on what the key is for.")
  private @Nullable String description;

  @Option(
      names = "--expires-in",
      paramLabel = "TIME",
      description = "How long the key is valid from now, such as 90d or 12h.")
  private @Nullable String expiresIn;

  @Option(
      names = "--network",
      split = ",",
      paramLabel = "NETWORK",
      description =
          "Accept the key only from these addresses or networks, such as 10.1.0.0/16. Behind a"
              + " proxy, the nodes need --trusted-proxies, or they check the proxy's address.")
  private List<String> networks = List.of();

  List<String> namespaces() {
    return namespaces;
  }

  @Nullable String description() {
    return description;
  }

  @Nullable String expiresIn() {
    return expiresIn;
  }

  /** Returns null if the option was omitted. */
  @Nullable List<String> networks() {
    return networks.isEmpty() ? null : GrantOptions.stripped(networks);
  }
}
