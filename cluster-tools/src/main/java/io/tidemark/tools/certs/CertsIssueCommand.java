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
    footer = {"", "Example:", "  tidemark certs issue n1 n2 n3"})
final class CertsIssueCommand extends FolderCommand {

  @Parameters(paramLabel = "NODE", arity = "1..*", description = "The node names.")
  private List<String> names = List.of();

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "How long the certificates are valid (default: ${DEFAULT-VALUE}).")
  private int days;

  @Override
  void run(CertificateFolder folder) throws RefusedException, IOException {
    List<NodeName> nodes = nodes(names);
    for (NodeName node : nodes) {
      folder.requireNew(node);
    }
    for (NodeName node : nodes) {
      print(folder.issue(node, life(days)));
    }
  }
}
