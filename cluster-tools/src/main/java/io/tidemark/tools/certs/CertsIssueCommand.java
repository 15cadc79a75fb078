package io.tidemark.tools.certs;

import io.tidemark.core.value.NodeName;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Issues the certificates that nodes authenticate to each other with. */
@Command(
    name = "issue",
    description =
        "Create a folder for each node with its certificate, its key and the CA"
            + " certificate. Copy the folder to the node.",
    footer = {
      "",
      "Examples:",
      "  tidemark certs issue n1 n2 n3",
      "  tidemark certs issue --issuer"
    })
final class CertsIssueCommand extends FolderCommand {

  @Parameters(paramLabel = "NODE", arity = "0..*", description = "The node names.")
  private List<String> names = List.of();

  @Option(
      names = "--issuer",
      description = "Create the folder 'issuer' with the certificate that all issuer nodes share.")
  private boolean issuer;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "How long the certificates are valid (default: ${DEFAULT-VALUE}).")
  private int days;

  @Override
  void run(CertificateFolder folder) throws CertificateRefusedException, IOException {
    if (names.isEmpty() && !issuer) {
      throw usageError("name at least one NODE, or pass --issuer");
    }
    if (issuer && names.contains("issuer")) {
      throw usageError("a node named 'issuer' would need the same folder as --issuer");
    }
    List<NodeName> nodes = nodes(names);
    if (issuer) {
      folder.requireNewIssuer();
    }
    for (NodeName node : nodes) {
      folder.requireNew(node);
    }
    for (NodeName node : nodes) {
      print(folder.issue(node, life(days)));
    }
    if (issuer) {
      print(folder.issueIssuer(life(days)));
    }
  }
}
