package io.tidemark.tools.certs;

import java.io.IOException;
import picocli.CommandLine.Command;

/** Creates a CA for the cluster. */
@Command(
    name = "init",
    description = {
      "Create a certificate authority (CA) for the cluster, valid for ten years.",
      "Its key can sign certificates for new members, so keep it off the nodes. An"
          + " existing CA is never overwritten."
    },
    footer = {"", "Example:", "  tidemark certs init --dir /root/tidemark-certs"})
final class CertsInitCommand extends FolderCommand {

  @Override
  void run(CertificateFolder folder) throws CertificateRefusedException, IOException {
    CertificateFolder.Found made = folder.init();
    print(
        "%s is the CA certificate, until %s; keep the key beside it away from the nodes"
            .formatted(made.file(), date(made)));
  }
}
