package io.tidemark.tools.transaction;

import io.tidemark.tools.client.UrlEncoding;
import picocli.CommandLine.Command;

/** Groups the transaction commands. */
@Command(
    name = "tx",
    description = "Reserve document numbers in a transaction, then commit or void it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark tx reserve invoices --id order-8812",
      "  tidemark tx commit order-8812 --attempt 1797847200000"
    },
    subcommands = {
      TransactionReserveCommand.class,
      TransactionCommitCommand.class,
      TransactionVoidCommand.class,
      TransactionCancelCommand.class,
      TransactionShowCommand.class,
      TransactionListCommand.class
    })
public final class TransactionCommand {

  static final String ALL = "/v1/transactions";

  /** Returns a transaction's path. The id is escaped here and validated by the server. */
  static String path(String id) {
    return ALL + "/" + UrlEncoding.pathSegment(id);
  }
}
