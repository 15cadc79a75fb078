package io.tidemark.tools.ids;

import io.tidemark.http.api.id.DecodeRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Decodes an ID. */
@Command(
    name = "decode",
    description = "Decode an ID and show its origin, if known.",
    footer = {
      "",
      "Examples:",
      "  tidemark decode 01991f3c-5a80-7c41-b2c5-51d0b9e0a4f7",
      "  tidemark decode ORD-20261122-00000042-6 --namespace orders",
      "  tidemark decode -GzQz4i42TSQssQ985uA7",
      "",
      "If an ID looks like an option, put it after --."
    },
    preprocessor = DashedId.class)
public final class DecodeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "ID", description = "The ID.")
  private String id = "";

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description =
          "Decode with this namespace's rule (default: detect the format and list the"
              + " candidates).")
  private @Nullable String namespace;

  @Override
  public Integer call() {
    // Send the ID in the body, because it may contain characters that a path can't carry.
    ApiCall call = ApiCall.idempotent("POST", "/v1/ids/decode", new DecodeRequest(id, namespace));
    return Fields.print(spec, client, client.call(call));
  }
}
