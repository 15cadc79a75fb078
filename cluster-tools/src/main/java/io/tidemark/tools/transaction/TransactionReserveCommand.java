package io.tidemark.tools.transaction;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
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
    description = "Open a transaction that reserves numbers.",
    footer = {
      "",
      "Examples:",
      "  tidemark tx reserve invoices --id order-8812",
      "  tidemark tx reserve invoices parcels=3 --early --ttl 1h"
    })
final class TransactionReserveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME[=COUNT]",
      description = "Namespaces, and how many numbers of each (default: 1).")
  private List<String> namespaces = List.of();

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Choose the transaction id yourself, which makes the command safe to retry.")
  private @Nullable String id;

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

  @Option(names = "--early", description = "Assign and print the numbers now instead of at commit.")
  private boolean early;

  @Override
  public Integer call() {
    ObjectNode body = new JsonMapper().createObjectNode();
    ArrayNode reserve = body.putArray("reserve");
    for (String text : namespaces) {
      int equals = text.indexOf('=');
      ObjectNode item =
          reserve.addObject().put("namespace", equals < 0 ? text : text.substring(0, equals));
      if (equals >= 0) {
        item.put("count", count(text, text.substring(equals + 1)));
      }
      if (early) {
        item.put("number_at", "reserve");
      }
    }
    if (ref != null) {
      body.put("ref", ref);
    }
    if (ttl != null) {
      body.put("ttl", ttl);
    }
    ApiCall call =
        id == null
            ? ApiCall.change("POST", TransactionCommand.ALL, body.toString())
            // With an id, the request is idempotent.
            : new ApiCall(
                "PUT", TransactionCommand.path(id), body.toString(), "application/json", true);
    return Fields.print(spec, client, client.call(call));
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
