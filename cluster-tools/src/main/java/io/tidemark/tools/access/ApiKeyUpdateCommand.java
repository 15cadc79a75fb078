package io.tidemark.tools.access;

import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.KeyUpdateRequest;
import io.tidemark.http.api.access.RoleGrant;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Fields;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Changes an API key. */
@Command(
    name = "update",
    description = "Change a key's grants, limits or description. Its secret stays.",
    footer = {
      "",
      "What you omit stays as it is. A list replaces the old one.",
      "The value none removes a limit.",
      "",
      "Examples:",
      "  tidemark key update 4k2j9x0s7dq1mzbe --namespace 'orders*,refunds'",
      "  tidemark key update 4k2j9x0s7dq1mzbe --ids-per-second none --expires-in 90d"
    })
final class ApiKeyUpdateCommand implements Callable<Integer> {
  private static final String NONE = "none";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "KEY_ID", description = "The id of the key.")
  private String key = "";

  @Option(
      names = "--role",
      split = ",",
      paramLabel = "ROLE",
      description = "All roles that the key is to have, as for key create.")
  private List<String> roles = List.of();

  @Mixin private ApiKeyOptions options;

  @Option(
      names = "--ids-per-second",
      paramLabel = "N",
      description = "The rate limit on each node, which the keys that this one has created share.")
  private @Nullable String idsPerSecond;

  @Option(names = "--dry-run", description = "Print the result, and change nothing.")
  private boolean dryRun;

  @Override
  public Integer call() {
    List<RoleGrant> grants =
        roles.isEmpty() ? null : GrantOptions.grants(roles, options.namespaces());
    String etag = "";
    if (roles.isEmpty() != options.namespaces().isEmpty()) {
      ApiResult stored = client.call(ApiCall.get(ApiKeyPath.of(key)));
      if (!(stored instanceof ApiResult.Response response) || !response.succeeded()) {
        return CommandOutput.print(spec, stored);
      }
      grants = merged(response.as(Key.class).grants());
      etag = response.etag();
      if (etag.isEmpty()) {
        throw new ParameterException(
            spec.commandLine(),
            "key %s came without an ETag, so a concurrent change could be undone; give both --role and --namespace"
                .formatted(key));
      }
    }
    ObjectNode body = body(grants);
    if (body.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "say what to change, such as --namespace or --description");
    }
    String path = ApiKeyPath.of(key) + (dryRun ? "?dry_run=true" : "");
    ApiCall call = ApiCall.rawMutation("PATCH", path, body.toString());
    ApiResult result = client.call(etag.isEmpty() ? call : call.withHeader("If-Match", etag));
    int exitCode = Fields.printWithWarnings(spec, client, result);
    if (result instanceof ApiResult.Response response
        && response.status() == HttpURLConnection.HTTP_PRECON_FAILED) {
      spec.commandLine()
          .getErr()
          .println("Someone else has just changed the key. Check it, and run the command again.");
    }
    return exitCode;
  }

  /**
   * Takes the half that was omitted from the key, so that a new role doesn't reach every namespace.
   */
  private List<RoleGrant> merged(List<RoleGrant> stored) {
    if (stored.stream().map(RoleGrant::namespaces).distinct().count() != 1) {
      throw new ParameterException(
          spec.commandLine(),
          "the roles of key %s differ in their namespaces (%s); give both --role and --namespace"
              .formatted(key, GrantOptions.cell(stored)));
    }
    return roles.isEmpty()
        ? GrantOptions.grants(stored.stream().map(RoleGrant::role).toList(), options.namespaces())
        : GrantOptions.grants(
            roles, Objects.requireNonNullElse(stored.getFirst().namespaces(), List.of()));
  }

  private ObjectNode body(@Nullable List<RoleGrant> grants) {
    List<String> from = options.networks();
    ObjectNode body =
        ApiCall.fields(
            new KeyUpdateRequest(options.description(), grants, from, null, options.expiresIn()));
    if (List.of(NONE).equals(from)) {
      body.putNull("networks");
    }
    if (NONE.equals(options.expiresIn())) {
      body.putNull("expires_in");
    }
    if (idsPerSecond != null) {
      body.putObject("limits")
          .put("ids_per_second", idsPerSecond.equals(NONE) ? null : idsPerSecond);
    }
    return body;
  }
}
