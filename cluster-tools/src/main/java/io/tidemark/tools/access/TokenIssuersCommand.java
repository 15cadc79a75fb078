package io.tidemark.tools.access;

import com.fasterxml.jackson.core.JsonProcessingException;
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
        IssuerPath.ALL,
        "token_issuers",
        HEADER,
        issuer ->
            List.of(
                Pages.cell(issuer.path("name")),
                Pages.cell(issuer.path("issuer")),
                Pages.cell(issuer.path("audience")),
                KeyListCommand.grants(issuer.path("grants")),
                Pages.cell(issuer.path("keys_changed_at"))));
  }
}
