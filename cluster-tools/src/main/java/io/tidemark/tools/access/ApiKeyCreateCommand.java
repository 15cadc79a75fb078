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
import io.tidemark.tools.client.MayBeEmpty;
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

  @Option(
      names = "--namespace",
      split = ",",
      paramLabel = "NAME",
      description = "Restrict the key to these namespaces. A trailing * matches any suffix.")
  private List<String> namespaces = List.of();

  @MayBeEmpty
  @Option(
      names = "--description",
      paramLabel = "TEXT",
      description = "A note on what the key is for.")
  private @Nullable String description;

  @Option(
      names = "--expires-in",
      paramLabel = "TIME",
      description = "How long the key is valid, such as 90d or 12h (default: as long as yours).")
  private @Nullable String expiresIn;

  @Option(
      names = "--network",
      split = ",",
      paramLabel = "NETWORK",
      description =
          "Accept the key only from these addresses or networks, such as 10.1.0.0/16 (default:"
              + " those of yours). Behind a proxy, the nodes need --trusted-proxies, or they check"
              + " the proxy's address.")
  private List<String> networks = List.of();

  @Option(
      names = "--ids-per-second",
      paramLabel = "N",
      description = "The key's rate limit in IDs per second, per node (default: that of yours).")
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
            description,
            GrantOptions.grants(roles, namespaces),
            networks.isEmpty() ? null : GrantOptions.stripped(networks),
            idsPerSecond == null ? null : new KeyLimits(idsPerSecond),
            expiresIn);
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
