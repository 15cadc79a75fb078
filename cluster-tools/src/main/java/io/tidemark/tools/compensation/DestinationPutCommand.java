package io.tidemark.tools.compensation;

import io.tidemark.http.api.transaction.DestinationRequest;
import io.tidemark.node.support.UnicodeText;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates or updates a destination. */
@Command(
    name = "put",
    description =
        "Allow webhooks to a URL and all paths below it. Prints the signing secret once;"
            + " the receiver uses it to verify requests.",
    footer = {"", "Example:", "  tidemark destination put payments https://pay.example.com/undo"})
final class DestinationPutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "A name for the destination.")
  private String name = "";

  @Parameters(index = "1", paramLabel = "URL", description = "The allowed URL prefix.")
  private String url = "";

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "A file with the signing secret (whsec_...) (default: the cluster generates one).")
  private @Nullable Path secret;

  @Override
  public Integer call() {
    DestinationRequest body = new DestinationRequest(url, secret == null ? null : read(secret));
    ApiCall call = ApiCall.mutation("PUT", DestinationCommand.path(name), body);
    return Fields.print(spec, client, client.call(call));
  }

  private String read(Path file) {
    try {
      return UnicodeText.decode(Files.readAllBytes(file)).strip();
    } catch (IOException e) {
      throw new ParameterException(
          spec.commandLine(), "%s can't be read: %s".formatted(file, e), e);
    }
  }
}
