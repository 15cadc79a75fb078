package io.tidemark.tools.check;

import io.tidemark.findings.CheckResult;
import picocli.CommandLine.Command;

/** Groups the monitoring checks. */
@Command(
    name = "check",
    description = {
      "Run a check as a monitoring plug-in.",
      "A check prints one line with performance data, and exits with 0 OK, 1 WARNING, 2"
          + " CRITICAL or 3 UNKNOWN. An invalid command line is also UNKNOWN."
    },
    synopsisSubcommandLabel = "COMMAND",
    exitCodeOnInvalidInput = CheckResult.Level.UNKNOWN_CODE,
    exitCodeOnExecutionException = CheckResult.Level.UNKNOWN_CODE,
    subcommands = {
      CheckFindingsCommand.class,
      CheckLivenessCommand.class,
      CheckQuorumCommand.class,
      CheckLagCommand.class,
      CheckDiskCommand.class,
      CheckClockCommand.class,
      CheckEncryptionCommand.class,
      CheckZonesCommand.class
    },
    footer = {"", "Example:", "  tidemark check findings --endpoints http://10.0.0.1:8080"})
public final class CheckCommand {}
