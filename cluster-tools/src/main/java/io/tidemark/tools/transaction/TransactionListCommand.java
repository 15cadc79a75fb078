package io.tidemark.tools.transaction;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints transactions. */
@Command(
    name = "list",
    description = "List transactions.",
    footer = {"", "Example:", "  tidemark tx list --state open --namespace invoices"})
final class TransactionListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("ID", "STATE", "REF", "OPENED", "EXPIRES", "NUMBERS");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description =
          "Filter by state: open, committed, voided, expired, cancelled or, after a"
              + " restore, unknown.")
  private @Nullable String state;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "List only transactions with numbers from this namespace.")
  private @Nullable String namespace;

  @Override
  public Integer call() throws JsonProcessingException {
    List<String> query = new ArrayList<>();
    if (state != null) {
      query.add("state=" + URLEncoder.encode(state, StandardCharsets.UTF_8));
    }
    if (namespace != null) {
      query.add("namespace=" + URLEncoder.encode(namespace, StandardCharsets.UTF_8));
    }
    String path = TransactionCommand.ALL + (query.isEmpty() ? "" : "?" + String.join("&", query));
    return Pages.print(spec, client, path, "transactions", HEADER, TransactionListCommand::row);
  }

  private static List<String> row(JsonNode transaction) {
    List<String> numbers = new ArrayList<>();
    for (JsonNode item : transaction.path("reserved")) {
      List<String> ids = new ArrayList<>();
      item.path("ids").forEach(id -> ids.add(id.asText()));
      numbers.add(
          ids.isEmpty()
              ? "%s=%s".formatted(item.path("namespace").asText(), item.path("count").asText())
              : String.join(" ", ids));
    }
    return List.of(
        Pages.cell(transaction.path("id")),
        Pages.cell(transaction.path("state")),
        Pages.cell(transaction.path("ref")),
        Pages.cell(transaction.path("opened_at")),
        Pages.cell(transaction.path("expires_at")),
        String.join(" ", numbers));
  }
}
