package io.tidemark.tools.access;

import io.tidemark.access.ApiKeyText;
import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.KeyLimits;
import io.tidemark.http.api.access.KeyRequest;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates an API key. */
@Command(
    name = "create",
    description = "Create an API key. Its secret is printed only once.",
    footer = {
      "",
      "By default, the key has the expiry, networks and rate limit of yours.",
      "",
      "Examples:",
      "  tidemark key create --role issuer --namespace 'orders*' --description 'the shop'",
      "  tidemark key create --role monitor --expires-in 365d -o plain > monitor.key"
    })
final class ApiKeyCreateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Option(
      names = "--role",
      required = true,
      split = ",",
      paramLabel = "ROLE",
      description =
          "The roles to grant: admin, issuer, counter, reader or auditor; in tenant default also"
              + " root, operator, monitor, cluster-auditor, backup, config-reader or"
              + " config-writer. Separate several with commas.")
  private List<String> roles = List.of();

  @Mixin private ApiKeyOptions options;

  @Option(
      names = "--ids-per-second",
      paramLabel = "N",
      description = "The key's rate limit in IDs per second, per node.")
  private @Nullable Long idsPerSecond;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description =
          "Write the key to this new file, readable by you and your group, instead of"
              + " printing it. If the file exists, no key is created.")
  private @Nullable Path file;

  @Override
  public Integer call() {
    if (file != null && Files.exists(file)) {
      CommandOutput.print(spec, "%s is there already".formatted(file));
      return ExitCode.OK.code();
    }
    KeyRequest body =
        new KeyRequest(
            null,
            options.description(),
            GrantOptions.grants(roles, options.namespaces()),
            options.networks(),
            idsPerSecond == null ? null : new KeyLimits(idsPerSecond),
            options.expiresIn());
    ApiResult result = client.call(ApiCall.mutation("POST", "/v1/keys", body));
    return file != null && result instanceof ApiResult.Response response && response.succeeded()
        ? save(response.as(Key.class), file)
        : IssuedOutput.print(spec, client, result);
  }

  private int save(Key key, Path target) {
    String id = key.id();
    try {
      ApiKeyFile.writeForGroup(target, ApiKeyText.parse(key.requireSecret()).orElseThrow());
    } catch (IOException e) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.FAILED,
              ("%s can't be written: %s; the secret of key %s is lost, so revoke it: tidemark"
                      + " key revoke %s")
                  .formatted(target, e, id, id)));
    }
    IssuedOutput.printTenant(spec, key);
    IssuedOutput.printWarnings(spec, key);
    CommandOutput.print(spec, "wrote key %s to %s".formatted(id, target));
    return ExitCode.OK.code();
  }
}
