package io.tidemark.tools.ids;

import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.api.event.Event;
import io.tidemark.http.api.id.IdReading;
import io.tidemark.http.api.register.Document;
import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.search.SearchMatch;
import io.tidemark.http.api.search.SearchResult;
import io.tidemark.http.api.search.SearchedNumber;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tidemark search}. */
@Command(
    name = "search",
    description = "Find an ID, a document, a transaction or a request.",
    footer = {
      "",
      "Examples:",
      "  tidemark search INV-2026-004711",
      "  tidemark search 'invoice 31'",
      "  tidemark search order-8812 -o json",
      "  tidemark search 4711 --namespace invoices"
    },
    preprocessor = DashedId.class)
public final class SearchCommand implements Callable<Integer> {

  private static final List<String> MATCHES =
      List.of("TYPE", "NAMESPACE", "WHAT", "REF", "STATE", "TIME", "BY");
  private static final List<String> EVENTS =
      List.of("TIME", "ACTION", "OBJECT", "PRINCIPAL", "REQUEST");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(
      paramLabel = "TEXT",
      description =
          "An ID, a document's number or ref, a transaction's id or ref, a request id, a namespace"
              + " or a key's id.")
  private String text = "";

  @Option(names = "--namespace", paramLabel = "NAME", description = "Look only in this namespace.")
  private @Nullable String namespace;

  @Override
  public Integer call() {
    String path =
        Pages.withParameter(Pages.withParameter("/v1/search", "q", text), "namespace", namespace);
    ApiResult result = client.call(ApiCall.get(path));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    SearchResult found = response.as(SearchResult.class);
    List<List<String>> rows =
        found.matches().stream().map(match -> row(found.query(), match)).toList();
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> response.text();
          case PLAIN -> Columns.tabbed(rows);
          case TABLE ->
              rows.isEmpty()
                  ? "nothing that you may read matches"
                  : answer(found)
                      + Columns.aligned(MATCHES, withNames(found, rows))
                      + events(found);
        });
    if (!found.complete()) {
      spec.commandLine()
          .getErr()
          .println(
              "the search reached a limit, so matches or events may be missing; narrow it with"
                  + " --namespace, or use tidemark events list");
    }
    return ExitCode.OK.code();
  }

  /** Describes the best match. */
  private static String answer(SearchResult found) {
    SearchMatch best = found.matches().getFirst();
    if (best.summary() == null) {
      return "";
    }
    List<String> lines = new ArrayList<>(List.of(best.summary()));
    Document document = best.document();
    if (document != null && document.cancelledAt() != null) {
      lines.add("Cancelled at " + document.cancelledAt() + by(found, document.cancelledBy()));
    }
    Transaction transaction = best.transaction();
    if (transaction != null && transaction.endedAt() != null) {
      lines.add("Ended at " + transaction.endedAt() + by(found, transaction.by()));
    }
    return String.join("\n", lines) + "\n\n";
  }

  private static String by(SearchResult found, @Nullable String principal) {
    return principal == null ? "" : " by " + named(found, principal);
  }

  private static List<List<String>> withNames(SearchResult found, List<List<String>> rows) {
    return rows.stream().map(row -> row.stream().map(cell -> named(found, cell)).toList()).toList();
  }

  private static String named(SearchResult found, String principal) {
    String name = found.names() == null ? null : found.names().get(principal);
    return name == null ? principal : "%s (%s)".formatted(name, principal);
  }

  private static List<String> row(String query, SearchMatch match) {
    Document document = match.document();
    if (document != null) {
      return Pages.cells(
          match.type(),
          match.namespace(),
          document.id(),
          document.ref(),
          document.state(),
          document.boundAt(),
          match.by());
    }
    Transaction transaction = match.transaction();
    if (transaction != null) {
      return Pages.cells(
          match.type(),
          null,
          transaction.id(),
          transaction.ref(),
          transaction.state(),
          transaction.openedAt(),
          match.by());
    }
    LoggedRequest request = match.request();
    if (request != null) {
      return Pages.cells(
          match.type(),
          null,
          request.method() + " " + request.path(),
          null,
          request.status(),
          request.time(),
          match.by());
    }
    SearchedNumber number = match.number();
    IdReading id = match.reading();
    if (number != null) {
      Gap gap = number.gap();
      return gap == null
          ? Pages.cells(
              match.type(),
              match.namespace(),
              "sequence " + number.id(),
              null,
              number.status(),
              id == null ? null : id.reservedAt(),
              null)
          : Pages.cells(
              match.type(),
              match.namespace(),
              "sequence " + number.id(),
              null,
              gap.cause(),
              gap.time(),
              gap.by());
    }
    if (id != null) {
      Instant time =
          Optional.ofNullable(id.issuedAt())
              .or(() -> Optional.ofNullable(id.time()))
              .orElse(id.reservedAt());
      return Pages.cells(
          match.type(),
          match.namespace(),
          id.kind() + " " + Objects.requireNonNullElse(id.readAs(), query),
          id.ref(),
          id.state(),
          time,
          id.by());
    }
    return Pages.cells(match.type(), match.namespace(), query, null, null, null, null);
  }

  private static String events(SearchResult found) {
    List<List<String>> rows =
        found.events().stream()
            .map(json -> ApiJson.MAPPER.convertValue(json, Event.class))
            .map(event ->
                Pages.cells(
                    event.time(),
                    event.action(),
                    event.object(),
                    event.principal(),
                    event.requestId()))
            .toList();
    return rows.isEmpty() ? "" : "\n" + Columns.aligned(EVENTS, withNames(found, rows));
  }
}
