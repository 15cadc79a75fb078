package io.tidemark.tools.certs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Issues the certificate that a node presents to its clients. */
@Command(
    name = "https",
    description = {
      "Issue a certificate for HTTPS and the Redis port, into the folder https-NAME.",
      "Clients trust it through authority.crt. It is not valid between nodes."
    },
    footer = {"", "Example:", "  tidemark certs https n1 --host n1.example.com --host 10.0.0.1"})
final class CertsHttpsCommand extends FolderCommand {

  @Parameters(
      paramLabel = "NAME",
      description = "The node, or any name if several nodes share the certificate.")
  private String name = "";

  @Option(
      names = "--host",
      paramLabel = "HOST",
      required = true,
      split = ",",
      description = "A DNS name or IP address that clients connect to. Repeatable.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "How long the certificate is valid (default: ${DEFAULT-VALUE}).")
  private int days;

  @Override
  void run(CertificateFolder folder) throws CertificateRefusedException, IOException {
    print(folder.issueHttps(nodes(List.of(name)).getFirst(), hosts(hosts), life(days)));
  }
}
