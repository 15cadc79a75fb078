package io.tidemark.tools.event;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Resolves or erases a pseudonym. */
@Command(
    name = "person",
    description = "Print the identity behind a person's pseudonym in events, or erase it.",
    footer = {
      "",
      "Examples:",
      "  tidemark events person person:0f3a9c1e5b7d2468ace01357",
      "  tidemark events person person:0f3a9c1e5b7d2468ace01357 --erase"
    })
final class EventsPersonCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NAME", description = "The pseudonym, as it appears in events.")
  private String name = "";

  @Option(names = "--erase", description = "Erase the identity permanently. Requires a root key.")
  private boolean erase;

  @Override
  public Integer call() {
    String path = "/v1/events/persons/" + UrlEncoding.pathSegment(name);
    return Fields.print(
        spec,
        client,
        client.call(erase ? ApiCall.mutation("DELETE", path, null) : ApiCall.get(path)));
  }
}
