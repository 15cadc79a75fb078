package io.tidemark.tools.tenant;

import io.tidemark.http.api.access.Tenant;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import io.tidemark.tools.output.Fields;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Erases a deleted tenant, and waits until that is done. */
@Command(
    name = "purge",
    description = {
      "Erase the data of a deleted tenant, and wait until that is done.",
      TenantPurgeCommand.FINAL,
      TenantPurgeCommand.REMAINS,
      "The purge continues if you interrupt this command. Repeat the command to wait again."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark tenant purge acme --dry-run",
      "  tidemark tenant purge acme --yes"
    })
final class TenantPurgeCommand implements Callable<Integer> {
  static final String FINAL =
      "A purge is final: the tenant's namespaces, documents, refs, transactions and usage are"
          + " erased, and its name can't be used again.";
  static final String REMAINS =
      "Its audit events and idempotency records remain until they expire, and erased rows"
          + " stay on disk until compaction. Earlier backups,"
          + " archives and exports keep its data until you delete them.";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The tenant.")
  private String name = "";

  @Option(names = "--dry-run", description = "Check that it can be purged, and change nothing.")
  private boolean dryRun;

  @Mixin private ConfirmationPrompt consent;

  @Override
  public Integer call() throws InterruptedException {
    say(FINAL);
    say(REMAINS);
    String path = TenantPath.of(name) + "/purge";
    if (dryRun) {
      return Fields.print(
          spec, client, client.call(ApiCall.idempotent("POST", path + "?dry_run=true", null)));
    }
    return consent.confirm("Tenant %s will be purged.".formatted(name), name)
        ? purge(ApiCall.idempotent("POST", path, null))
        : ExitCode.FAILED.code();
  }

  private int purge(ApiCall begin) throws InterruptedException {
    ApiResult result = client.call(begin);
    if (result instanceof ApiResult.Unreachable) {
      return CommandOutput.print(spec, result);
    }
    ApiCall next = begin;
    PurgeProgress progress = new PurgeProgress(this::say);
    long startNanos = System.nanoTime();
    while (true) {
      Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
      if (result instanceof ApiResult.Response response && response.succeeded()) {
        Tenant tenant = response.as(Tenant.class);
        if ("purged".equals(tenant.state())) {
          return Fields.print(spec, client, result);
        }
        next = ApiCall.get(TenantPath.of(name) + "?include_deleted=true");
        progress.erased(elapsed, Objects.requireNonNullElse(tenant.purgedRows(), 0L));
      } else if (isTemporary(result)) {
        progress.unavailable(elapsed, result.why());
      } else {
        return CommandOutput.print(spec, result);
      }
      if (progress.isStuck(elapsed)) {
        return CommandOutput.fail(
            spec,
            Failure.of(
                ExitCode.OUTCOME_UNKNOWN,
                "stopped waiting; a purge that has begun continues when the cluster can run it."
                    + " Repeat this command to wait again"));
      }
      Thread.sleep(POLL_INTERVAL);
      result = client.call(next);
    }
  }

  private static boolean isTemporary(ApiResult result) {
    return !(result instanceof ApiResult.Response response)
        || Set.of(502, 503, 504).contains(response.status());
  }

  private void say(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
