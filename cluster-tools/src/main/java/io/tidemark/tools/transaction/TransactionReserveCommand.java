package io.tidemark.tools.transaction;

import io.tidemark.core.transaction.TransactionState;
import io.tidemark.http.api.transaction.NumberAt;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.api.transaction.TransactionRequest;
import io.tidemark.http.api.transaction.TransactionRequest.Reservation;
import io.tidemark.http.json.ApiNames;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.ids.CorrectsOptions;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Opens a transaction. */
@Command(
    name = "reserve",
    description = {
      "Open a transaction, which can reserve IDs.",
      "Fails if it exists and is no longer open."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark tx reserve",
      "  tidemark tx reserve invoices --series berlin --date 2026-11-30",
      "  tidemark tx reserve invoices --id order-8812",
      "  tidemark tx reserve invoices parcels=3 --early --ttl 1h"
    })
final class TransactionReserveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private CorrectsOptions corrects;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME[:SERIES][=COUNT]",
      description =
          "Namespaces, and how many IDs of each (default: 1). Without any, the transaction gets a"
              + " UUIDv7 as its id.")
  private List<String> namespaces = List.of();

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Choose the transaction id yourself, which makes the command safe to retry.")
  private @Nullable String id;

  @MayBeEmpty
  @Option(
      names = "--ref",
      paramLabel = "TEXT",
      description = "A free-text note, such as the document's name.")
  private @Nullable String ref;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "How long it may stay open, such as 1h (default: 15m).")
  private @Nullable String ttl;

  @Option(names = "--date", paramLabel = "DAY", description = "The document date of all the IDs.")
  private @Nullable String date;

  @MayBeEmpty // The line without a series. A namespace that needs one refuses it.
  @Option(
      names = "--series",
      paramLabel = "TEXT",
      description = "The series for every namespace that is given without one.")
  private @Nullable String series;

  @Option(names = "--early", description = "Assign and print the numbers now instead of at commit.")
  private boolean early;

  @Override
  public Integer call() {
    if (namespaces.isEmpty() && (early || date != null || series != null)) {
      throw new ParameterException(
          spec.commandLine(), "--early, --date and --series need a namespace to reserve IDs in");
    }
    if (namespaces.size() != 1 && (corrects.id() != null || corrects.namespace() != null)) {
      throw new ParameterException(
          spec.commandLine(), "--corrects needs exactly one namespace to reserve IDs in");
    }
    TransactionRequest body =
        new TransactionRequest(namespaces.stream().map(this::reservation).toList(), ref, ttl, null);
    ApiCall call =
        id == null
            ? ApiCall.mutation("POST", TransactionCommand.ALL, body)
            : ApiCall.idempotent("PUT", TransactionCommand.path(id), body);
    return TransactionOutput.printExpecting(
        spec, client, client.call(call), TransactionState.OPEN, TransactionReserveCommand::notOpen);
  }

  private static String notOpen(Transaction transaction) {
    String advice =
        switch (transaction.state()) {
          case "committed" -> "its steps are done, so don't repeat them";
          case "unknown" ->
              "it was open in a restored backup, so commit it with --after-restore or void it";
          default -> "it can never be committed, so use another --id";
        };
    return "transaction %s is %s; %s".formatted(transaction.id(), transaction.state(), advice);
  }

  private Reservation reservation(String text) {
    String[] parts = text.split("=", 2);
    String[] line = parts[0].split(":", 2);
    return new Reservation(
        line[0],
        parts.length == 1 ? null : count(text, parts[1]),
        early ? ApiNames.of(NumberAt.RESERVE) : null,
        date,
        line.length == 1 ? series : line[1],
        corrects.id(),
        corrects.namespace());
  }

  private int count(String text, String digits) {
    if (!digits.matches("[0-9]{1,9}")) {
      throw new ParameterException(
          spec.commandLine(),
          "'%s' is not a namespace with a count, such as parcels=3".formatted(text));
    }
    return Integer.parseInt(digits);
  }
}
