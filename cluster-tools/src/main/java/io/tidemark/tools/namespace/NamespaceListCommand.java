package io.tidemark.tools.namespace;

import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.NamespacePage;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints all namespaces. */
@Command(
    name = "list",
    description = "Print all namespaces.",
    footer = {
      "",
      "Examples:",
      "  tidemark namespace list",
      "  tidemark namespace list -o plain | cut -f1"
    })
final class NamespaceListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("NAME", "KIND", "MODE", "GENERATION", "HIGH-WATER MARK", "FROZEN", "DESCRIPTION");

  private static final List<String> DELETED_HEADER =
      List.of("NAME", "KIND", "TEMPLATE", "HIGH-WATER MARK", "DELETED", "DESCRIPTION");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @MayBeEmpty
  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Print only the namespaces whose name contains this text, ignoring case.")
  private @Nullable String search;

  @Option(names = "--deleted", description = "Print the deleted namespaces instead.")
  private boolean deleted;

  @Override
  public Integer call() {
    String path = Pages.withParameter(NamespacePath.ALL, "search", search);
    if (deleted) {
      return Pages.print(
          spec,
          client,
          Pages.withParameter(path, "deleted", "true"),
          NamespacePage.class,
          DELETED_HEADER,
          NamespaceListCommand::deletedRow);
    }
    return Pages.print(spec, client, path, NamespacePage.class, HEADER, NamespaceListCommand::row);
  }

  private static List<String> deletedRow(Namespace namespace) {
    Namespace.SequenceSettings sequence = namespace.sequence();
    Namespace.CurrentMark mark = namespace.mark();
    return Pages.cells(
        namespace.name(),
        namespace.kind(),
        sequence == null ? null : sequence.template(),
        mark == null ? null : mark.highWaterMark(),
        namespace.changedAt(),
        namespace.description());
  }

  private static List<String> row(Namespace namespace) {
    Namespace.SequenceSettings sequence = namespace.sequence();
    Namespace.CurrentMark mark = namespace.mark();
    return Pages.cells(
        namespace.name(),
        namespace.kind(),
        sequence == null ? null : sequence.mode(),
        namespace.generation(),
        mark == null ? null : mark.highWaterMark(),
        namespace.frozen(),
        namespace.description());
  }
}
