package io.tidemark.tools.transaction;

import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.api.transaction.TransactionPage;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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
  public Integer call() {
    String path = Pages.withParameter(TransactionCommand.ALL, "state", state);
    path = Pages.withParameter(path, "namespace", namespace);
    return Pages.print(
        spec, client, path, TransactionPage.class, HEADER, TransactionListCommand::row);
  }

  private static List<String> row(Transaction transaction) {
    return Pages.cells(
        transaction.id(),
        transaction.state(),
        transaction.ref(),
        transaction.openedAt(),
        transaction.expiresAt(),
        transaction.reserved().stream()
            .map(TransactionListCommand::numbers)
            .collect(Collectors.joining(" ")));
  }

  private static String numbers(Transaction.ReservedNumbers reserved) {
    List<String> ids = reserved.ids();
    return ids == null || ids.isEmpty()
        ? reserved.namespace() + "=" + reserved.count()
        : String.join(" ", ids);
  }
}
