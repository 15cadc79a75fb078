package io.tidemark.tools.access;

import io.tidemark.http.api.access.Token;
import io.tidemark.http.api.access.TokenRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Exchanges an API key for a token. */
@Command(
    name = "create",
    description = {
      "Exchange your API key for a short-lived token (JWT) with the same permissions.",
      "The token becomes invalid if the key expires or is revoked."
    },
    footer = {
      "",
      "Example:",
      "  curl -H \"Authorization: Bearer $(tidemark token create)\" localhost:8080/v1/namespaces"
    })
final class TokenCreateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--expires-in",
      paramLabel = "TIME",
      description = "How long the token is valid, such as 90s or 12h, up to 24h (default: 10m).")
  private @Nullable String expiresIn;

  @Override
  public Integer call() {
    ApiResult result =
        client.call(ApiCall.mutation("POST", "/v1/tokens", new TokenRequest(expiresIn)));
    return CommandOutput.print(spec, client, result, Token.class, Token::token, Token::token);
  }
}
