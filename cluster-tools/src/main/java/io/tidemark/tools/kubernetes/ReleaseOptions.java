package io.tidemark.tools.kubernetes;

import java.io.IOException;
import picocli.CommandLine.Option;

/** The option that names the installation. */
final class ReleaseOptions {
  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description =
          "The name of the voters' StatefulSet, which begins the names of all other objects.")
  private String name = "";

  Release connect() throws IOException {
    return new Release(ApiServer.ofPod(System.getenv()), name);
  }
}
