package io.tidemark.tools.certs;

import picocli.CommandLine.Command;

/** Groups the commands about the certificates of nodes. */
@Command(
    name = "certs",
    description =
        "Make and renew certificates for TLS between nodes and for HTTPS; needs no cluster.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      CertsInitCommand.class,
      CertsIssueCommand.class,
      CertsHttpsCommand.class,
      CertsRenewCommand.class,
      CertsShowCommand.class
    },
    footer = {"", "Examples:", "  tidemark certs init", "  tidemark certs issue n1 n2 n3"})
public final class CertsCommand {}
