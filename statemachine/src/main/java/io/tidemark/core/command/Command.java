package io.tidemark.core.command;

/**
 * A request to change the replicated state. Its {@link Envelope} identifies the proposer and the
 * caller. A command with invalid values yields {@link Outcome.Rejected}; applying it never throws.
 *
 * <p>Each subject of the core declares its commands in a sealed subinterface.
 */
public interface Command {

  /** Returns the lowest feature level that supports this command. */
  default int featureLevel() {
    return 1;
  }

  /**
   * A command from a newer version. The decoder keeps it so that it can be rejected.
   *
   * @param type its name in the encoding
   */
  record Unrecognized(String type) implements Command {}
}
