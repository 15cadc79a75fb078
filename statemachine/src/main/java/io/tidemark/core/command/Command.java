package io.tidemark.core.command;

/**
 * What a node asks of the replicated state. Who asks, and when, stands in the {@link Envelope}.
 * Commands are data: a command with bad values is rejected by value, it never throws in {@code
 * apply}.
 */
public interface Command {

  /** The lowest feature level of a cluster whose every member understands the command. */
  default int featureLevel() {
    return 1;
  }

  /**
   * A command of a later version, kept by the decoder so that it can be rejected by value.
   *
   * @param type its name in the encoding
   */
  record Unrecognized(String type) implements Command {}
}
