package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark kubernetes renew}. */
@Command(
    name = "renew",
    description = "Renew the certificates of peer TLS that expire within 120 days.",
    footer = {"", "Example:", "  tidemark kubernetes renew --name tidemark"})
final class RenewCommand extends PodCommand {
  @Mixin private ReleaseOptions options;

  @Override
  void run() throws IOException, InterruptedException, UnsafeStepException {
    new Certificates(options.connect(), Instant.now(), this::print).renew();
  }
}
