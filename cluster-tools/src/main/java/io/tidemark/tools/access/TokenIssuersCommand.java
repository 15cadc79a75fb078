package io.tidemark.tools.access;

import io.tidemark.http.api.access.ClaimsField;
import io.tidemark.http.api.access.TokenIssuerList;
import io.tidemark.http.api.access.TokenIssuerResponse;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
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
      List.of("NAME", "ISSUER", "AUDIENCE", "MAY", "KEYS CHANGED", "CLAIMS");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return WarnedList.print(
        spec,
        client,
        TokenIssuerPath.ALL,
        TokenIssuerList.class,
        HEADER,
        this::row,
        TokenIssuerResponse::warnings);
  }

  private List<String> row(TokenIssuerResponse issuer) {
    List<String> cells =
        Pages.cells(
            issuer.name(),
            issuer.issuer(),
            issuer.audience(),
            GrantOptions.cell(issuer.grants()),
            issuer.keysChangedAt(),
            claims(issuer));
    // Scripts rely on the columns of plain output.
    return client.output() == ClientOptions.Output.PLAIN
        ? cells.subList(0, cells.size() - 1)
        : cells;
  }

  private static @Nullable String claims(TokenIssuerResponse issuer) {
    return ApiJson.emptyToNull(
        ClaimsField.parse(issuer.claims()).accepted().entrySet().stream()
            .map(claim -> claim.getKey() + "=" + String.join("|", claim.getValue()))
            .collect(Collectors.joining(" ")));
  }
}
