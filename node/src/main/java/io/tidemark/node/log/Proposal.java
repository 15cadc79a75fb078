package io.tidemark.node.log;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.LogPosition;

/** What a proposer may conclude about one command. */
public sealed interface Proposal {

  /**
   * The state machine has decided the command, possibly with {@link Outcome.Rejected}.
   *
   * @param position the command's position in the log
   * @param replicatedTimeMillis replicated time after the command
   */
  record Decided(LogPosition position, Outcome outcome, long replicatedTimeMillis)
      implements Proposal {}

  /** The command was not proposed and never will be. */
  record Refused(String detail) implements Proposal {}

  /** The command may have taken effect, or may still do so. */
  record Unknown(String detail) implements Proposal {}
}
