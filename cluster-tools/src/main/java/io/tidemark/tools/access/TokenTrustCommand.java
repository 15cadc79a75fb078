package io.tidemark.tools.access;

import io.tidemark.core.access.RequiredClaims;
import io.tidemark.http.api.access.ClaimsField;
import io.tidemark.http.api.access.TokenIssuerRequest;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonErrors;
import io.tidemark.node.support.UnicodeText;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Registers an external token issuer. */
@Command(
    name = "trust",
    description = "Accept tokens from an external issuer (OpenID Connect), and grant them roles.",
    footer = {
      "",
      "Example:",
      "  tidemark token trust ci --issuer https://id.example.com --audience tidemark \\",
      "    --jwks-uri https://id.example.com/keys --subject 'repo:acme/*' --role issuer"
    })
final class TokenTrustCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DryRunOption dryRun;

  @Parameters(paramLabel = "NAME", description = "A name for the issuer in this cluster.")
  private String name = "";

  @Option(
      names = "--issuer",
      required = true,
      paramLabel = "URL",
      description = "The required issuer claim (iss).")
  private String issuer = "";

  @Option(
      names = "--audience",
      required = true,
      paramLabel = "TEXT",
      description = "The required audience claim (aud), or client_id if a token has no aud.")
  private String audience = "";

  @ArgGroup(multiplicity = "1")
  private PublicKeys keys = new PublicKeys();

  /** The source of the issuer's public keys. */
  static final class PublicKeys {
    @Option(
        names = "--jwks-uri",
        paramLabel = "URL",
        description = "The URL of the issuer's public keys. New keys are picked up automatically.")
    private @Nullable String uri;

    @Option(
        names = "--jwks",
        paramLabel = "FILE",
        description = "A file with the issuer's public keys, if it doesn't publish them.")
    private @Nullable Path file;
  }

  @Option(
      names = "--algorithm",
      split = ",",
      paramLabel = "NAME",
      description = "The allowed signature algorithms (default: RS256,ES256).")
  private List<String> algorithms = List.of("RS256", "ES256");

  @Option(
      names = "--subject",
      split = ",",
      paramLabel = "TEXT",
      description =
          "Accept only these subjects (sub). A trailing * matches any suffix. Always set this or"
              + " --claim if anyone can get a token from the issuer. Without this option, an"
              + " existing entry keeps its subjects.")
  private List<String> subjects = List.of();

  @Option(names = "--any-subject", description = "Remove the subjects of an existing entry.")
  private boolean anySubject;

  @Option(
      names = "--claim",
      paramLabel = "NAME=VALUE",
      description =
          "Require a claim, such as groups=ids or realm_access.roles=billing. Repeat a name to"
              + " accept any of several values. Without this option, an existing entry keeps its"
              + " claims.")
  private List<String> claims = List.of();

  @Option(names = "--no-claims", description = "Remove the claims of an existing entry.")
  private boolean noClaims;

  @Option(
      names = "--role",
      required = true,
      split = ",",
      paramLabel = "ROLE",
      description = "The roles to grant, as in 'key create', except root.")
  private List<String> roles = List.of();

  @Option(
      names = "--namespace",
      split = ",",
      paramLabel = "NAME",
      description = "Restrict the tokens to these namespaces, as in 'key create'.")
  private List<String> namespaces = List.of();

  @Override
  public Integer call() {
    Path file = keys.file;
    JsonNode jwks;
    try {
      jwks = file == null ? null : ApiJson.readInput(UnicodeText.decode(Files.readAllBytes(file)));
    } catch (JacksonException e) {
      return fail("%s is not valid JSON: %s".formatted(file, JsonErrors.describe(e)));
    } catch (IOException e) {
      return fail("%s can't be read: %s".formatted(file, e));
    }
    TokenIssuerRequest body =
        new TokenIssuerRequest(
            null,
            issuer,
            audience,
            GrantOptions.stripped(algorithms),
            subjectsField(),
            claimsField(),
            GrantOptions.grants(roles, namespaces),
            keys.uri,
            jwks);
    return Fields.printWithWarnings(
        spec,
        client,
        client.call(ApiCall.mutation("PUT", dryRun.addTo(TokenIssuerPath.of(name)), body)));
  }

  private @Nullable List<String> subjectsField() {
    if (subjects.isEmpty()) {
      return anySubject ? List.of() : null;
    }
    if (anySubject) {
      throw new ParameterException(spec.commandLine(), "give --subject or --any-subject, not both");
    }
    return GrantOptions.stripped(subjects);
  }

  private @Nullable Map<String, Object> claimsField() {
    if (claims.isEmpty()) {
      return noClaims ? Map.of() : null;
    }
    if (noClaims) {
      throw new ParameterException(spec.commandLine(), "give --claim or --no-claims, not both");
    }
    SortedMap<String, List<String>> accepted = new TreeMap<>();
    for (String claim : claims) {
      // The value may be an LDAP name, with commas and further equals signs.
      String[] parts = claim.split("=", 2);
      if (parts.length < 2) {
        throw new ParameterException(
            spec.commandLine(), "--claim takes NAME=VALUE, such as groups=ids");
      }
      accepted.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
    }
    return ClaimsField.of(new RequiredClaims(accepted));
  }

  private int fail(String line) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.USAGE, line));
  }
}
