package io.tidemark.tools.namespace;

import static java.util.Objects.requireNonNullElse;

import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.NamespacePage;
import io.tidemark.http.api.namespace.NearestEnd;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.Pages;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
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
    description = "Print all namespaces, in the table with the nearest end first.",
    footer = {
      "",
      "Examples:",
      "  tidemark namespace list",
      "  tidemark namespace list -o plain | cut -f1"
    })
final class NamespaceListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of(
          "NAME",
          "KIND",
          "MODE",
          "GENERATION",
          "HIGH-WATER MARK",
          "FROZEN",
          "DESCRIPTION",
          "LEFT",
          "RUNS OUT");

  private static final NearestEnd NO_END = new NearestEnd("ok", null, null, null, null);
  private static final List<String> RISING_SEVERITIES = List.of("ok", "warning", "critical");
  private static final Comparator<NearestEnd> NEAREST_FIRST =
      Comparator.<NearestEnd>comparingInt(end -> -RISING_SEVERITIES.indexOf(end.severity()))
          .thenComparing(end -> requireNonNullElse(end.exhaustedAt(), Instant.MAX))
          .thenComparingLong(end -> requireNonNullElse(end.valuesLeft(), Long.MAX_VALUE));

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
    return Pages.printSorted(
        spec,
        client,
        path,
        NamespacePage.class,
        HEADER,
        NamespaceListCommand::row,
        Comparator.comparing(NamespaceListCommand::endOf, NEAREST_FIRST));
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
    NearestEnd end = endOf(namespace);
    return Pages.cells(
        namespace.name(),
        namespace.kind(),
        sequence == null ? null : sequence.mode(),
        namespace.generation(),
        mark == null ? null : mark.highWaterMark(),
        namespace.frozen(),
        namespace.description(),
        end.series() == null ? end.valuesLeft() : end.valuesLeft() + " in " + end.series(),
        runsOut(end));
  }

  private static NearestEnd endOf(Namespace namespace) {
    return requireNonNullElse(namespace.nearestEnd(), NO_END);
  }

  private static String runsOut(NearestEnd end) {
    Instant at = end.exhaustedAt();
    String date = at == null ? "" : at.truncatedTo(ChronoUnit.SECONDS).toString();
    return switch (end.severity()) {
      case "critical" -> "exhausted";
      case "warning" -> at == null ? "low" : date + " (low)";
      default -> date;
    };
  }
}
