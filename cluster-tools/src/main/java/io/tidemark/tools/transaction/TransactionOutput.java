package io.tidemark.tools.transaction;

import io.tidemark.core.transaction.TransactionState;
import io.tidemark.http.api.transaction.Transaction;
import io.tidemark.http.api.transaction.Transaction.ReservedNumbers;
import io.tidemark.http.json.ApiNames;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Fields;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.node.ObjectNode;

/** Prints a transaction. The table format has a row for each reservation, below the fields. */
final class TransactionOutput {
  private static final List<String> HEADER =
      List.of("NAMESPACE", "COUNT", "NUMBER AT", "PERIOD", "DATE", "SERIES", "CORRECTS", "IDS");

  private TransactionOutput() {}

  /**
   * Like {@link #print}, but fails if the request succeeded and left the transaction in another
   * state than the command is meant to reach.
   *
   * @param otherwise explains that, given the transaction
   */
  static int printExpecting(
      CommandSpec spec,
      ClientOptions client,
      ApiResult result,
      TransactionState expected,
      Function<Transaction, String> otherwise) {
    int exitCode = print(spec, client, result);
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return exitCode;
    }
    Transaction transaction = response.as(Transaction.class);
    return transaction.state().equals(ApiNames.of(expected))
        ? exitCode
        : CommandOutput.fail(spec, Failure.of(ExitCode.CONFLICT, otherwise.apply(transaction)));
  }

  /** Prints the transaction in a response, or else the error. Returns the exit code. */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    if (client.output() != ClientOptions.Output.TABLE
        || !(result instanceof ApiResult.Response response)
        || !response.succeeded()) {
      return Fields.printWithWarnings(spec, client, result);
    }
    ObjectNode fields = response.as(ObjectNode.class);
    if (fields.path("reserved").isEmpty()) {
      return Fields.printWithWarnings(spec, client, result);
    }
    List<List<String>> rows =
        response.as(Transaction.class).reserved().stream().map(TransactionOutput::row).toList();
    fields.remove("reserved");
    int exitCode =
        Fields.printWithWarnings(
            spec,
            client,
            new ApiResult.Response(response.endpoint(), response.status(), fields.toString()));
    CommandOutput.print(spec, "\n" + Columns.aligned(HEADER, rows));
    return exitCode;
  }

  private static List<String> row(ReservedNumbers numbers) {
    List<String> ids = numbers.ids();
    return Pages.cells(
        numbers.namespace(),
        numbers.count(),
        numbers.numberAt(),
        numbers.period(),
        numbers.date(),
        numbers.series(),
        numbers.correctsNamespace() == null
            ? numbers.corrects()
            : "%s in %s".formatted(numbers.corrects(), numbers.correctsNamespace()),
        ids == null ? null : String.join(" ", ids));
  }
}
