package io.tidemark.tools.compensation;

import io.tidemark.http.api.transaction.AddCompensationRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.Fields;
import io.tidemark.tools.transaction.AttemptOption;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Registers a compensation. */
@Command(
    name = "add",
    description = "Register a webhook that undoes the next step of an open transaction.",
    footer = {
      "",
      "Example:",
      "  tidemark saga add order-8812 https://pay.example.com/refund --body '{\"order\":8812}'"
    })
final class CompensationAddCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private AttemptOption attempt;

  @Parameters(index = "0", paramLabel = "TRANSACTION", description = "The transaction.")
  private String transaction = "";

  @Parameters(index = "1", paramLabel = "URL", description = "The URL to POST to.")
  private String url = "";

  @MayBeEmpty
  @Option(names = "--body", paramLabel = "TEXT", description = "The request body (default: {}).")
  private @Nullable String body;

  @Override
  public Integer call() {
    String path =
        "/v1/transactions/%s/compensations".formatted(UrlEncoding.pathSegment(transaction));
    ApiCall call =
        ApiCall.idempotent("POST", path, new AddCompensationRequest(url, body, attempt.value()));
    return Fields.print(spec, client, client.call(call));
  }
}
