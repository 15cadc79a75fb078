package io.tidemark.tools.encryption;

import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.http.api.cluster.KeyRotationRequest;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Rotates the master key or the data key. */
@Command(
    name = "rotate",
    description = {
      "Replace the master key or the data key.",
      "For the master key, first put the new key at the top of every node's key file, and keep the"
          + " old one below it. A new data key makes every member rewrite its store."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark encryption rotate master --wait",
      "  tidemark encryption rotate data"
    })
final class EncryptionRotateCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private EncryptionKeyChangeOptions change;

  @Parameters(arity = "0..1", paramLabel = "KEY", description = "master or data (default: master).")
  private String key = "master";

  @Override
  public Integer call() throws InterruptedException {
    if (!key.equals("master") && !key.equals("data")) {
      throw new ParameterException(spec.commandLine(), "KEY must be master or data");
    }
    ApiResult before = StatusOutput.fetch(client);
    if (StatusOutput.statusIn(before) == null) {
      return StatusOutput.print(spec, client, before);
    }
    String replaces = keyIdIn(before);
    ApiResult result =
        EncryptionKeyChangeOptions.send(client, "rotate", new KeyRotationRequest(key, replaces));
    if (replaces != null && StatusOutput.statusIn(result) == null) {
      // An attempt whose response was lost may have replaced the key.
      ApiResult after = StatusOutput.fetch(client);
      String current = keyIdIn(after);
      if (current != null && !current.equals(replaces)) {
        result = after;
      }
    }
    return change.finish(client, result);
  }

  private @Nullable String keyIdIn(ApiResult result) {
    EncryptionStatus status = StatusOutput.statusIn(result);
    if (status == null) {
      return null;
    }
    return key.equals("master") ? status.masterKeyId() : status.dataKeyId();
  }
}
