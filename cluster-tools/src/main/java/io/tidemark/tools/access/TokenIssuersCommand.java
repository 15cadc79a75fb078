package io.tidemark.tools.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tidemark.http.api.access.TokenIssuerList;
import io.tidemark.http.api.access.TokenIssuerResponse;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the trusted external token issuers. */
@Command(
    name = "issuers",
    description = "List the trusted external token issuers.",
    footer = {"", "Example:", "  tidemark token issuers"})
final class TokenIssuersCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("NAME", "ISSUER", "AUDIENCE", "MAY", "KEYS CHANGED");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws JsonProcessingException {
    return WarnedList.print(
        spec,
        client,
        TokenIssuerPath.ALL,
        TokenIssuerList.class,
        HEADER,
        TokenIssuersCommand::row,
        TokenIssuerResponse::warnings);
  }

  private static List<String> row(TokenIssuerResponse issuer) {
    return Pages.cells(
        issuer.name(),
        issuer.issuer(),
        issuer.audience(),
        GrantOptions.cell(issuer.grants()),
        issuer.keysChangedAt());
  }
}
