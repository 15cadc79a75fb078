package io.tidemark.tools.certs;

import picocli.CommandLine.Command;

/** Groups the certificate commands. */
@Command(
    name = "certs",
    description = "Create and renew certificates for peer TLS and HTTPS (offline).",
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
