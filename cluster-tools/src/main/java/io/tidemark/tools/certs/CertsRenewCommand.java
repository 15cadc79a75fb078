package io.tidemark.tools.certs;

import io.tidemark.core.value.NodeName;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Renews certificates. */
@Command(
    name = "renew",
    description = {
      "Renew node certificates, keeping their keys.",
      "Copy each node.crt, issuer.crt and https.crt to its node, which loads it without a restart."
    },
    footer = {"", "Examples:", "  tidemark certs renew", "  tidemark certs renew n2"})
final class CertsRenewCommand extends FolderCommand {

  @Parameters(
      paramLabel = "NODE",
      arity = "0..*",
      description = "The node names (default: all that have a certificate).")
  private List<String> names = List.of();

  @Option(
      names = "--issuer",
      description = "Renew the issuer nodes' certificate (default: unless nodes are named).")
  private boolean issuer;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "How long the new certificates are valid (default: ${DEFAULT-VALUE}).")
  private int days;

  @Override
  void run(CertificateFolder folder) throws CertificateRefusedException, IOException {
    boolean all = names.isEmpty() && !issuer;
    for (NodeName node : all ? folder.nodes() : nodes(names)) {
      folder.renew(node, life(days)).forEach(this::print);
    }
    if (issuer || (all && folder.hasIssuer())) {
      print(folder.renewIssuer(life(days)));
    }
  }
}
