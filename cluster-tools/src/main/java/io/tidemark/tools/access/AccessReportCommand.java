package io.tidemark.tools.access;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Allows all requests, and counts those that enforcement would deny. */
@Command(
    name = "report",
    description = {"Like off, but count the requests that enforcement would deny."},
    footer = {"", "Example:", "  tidemark access report"})
final class AccessReportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return new ModeChange(spec, client).to("report");
  }
}
