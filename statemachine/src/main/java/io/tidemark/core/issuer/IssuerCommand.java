package io.tidemark.core.issuer;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;

/** Commands by which an issuer node, which is not a Raft member, gets and keeps its lease. */
public sealed interface IssuerCommand extends Command {
  @Override
  default int featureLevel() {
    return FeatureLevel.ISSUERS;
  }

  /**
   * Assigns a new incarnation and a lease to the proposing process. Idempotent per process.
   *
   * @param processNonce a random secret of the process, 1 to 64 characters
   * @param zone empty if the process has none
   */
  record Register(String processNonce, String httpAddress, String zone, String version)
      implements IssuerCommand {}

  /** Extends the proposer's lease. */
  record Renew() implements IssuerCommand {}

  /** Ends the proposer's lease. It must have stopped issuing. */
  record Leave() implements IssuerCommand {}
}
