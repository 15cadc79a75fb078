package io.tidemark.tools.cluster;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Validates the name and address given for a node to be added. */
final class NewMemberArguments {

  /** The conventional Raft port. */
  private static final int RAFT_PORT = 7400;

  private NewMemberArguments() {}

  /**
   * Validates the name and address before anything is printed or sent.
   *
   * @throws ParameterException if either is invalid, or the address is a wildcard
   */
  static void require(CommandSpec spec, String name, String address) {
    try {
      var _ = new NodeName(name);
      if (!HostPort.parse(address).isWildcard()) {
        return;
      }
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "%s%s".formatted(e.getMessage(), example(name, address)), e);
    }
    throw new ParameterException(
        spec.commandLine(),
        "%s can't be reached by the others; give the address by which they reach %s"
            .formatted(address, name));
  }

  /** Returns an example with a port if only the port is missing, or else an empty string. */
  private static String example(String name, String address) {
    return NodeName.isValid(name) && address.matches("[A-Za-z0-9._-]+:?")
        ? "; for example %s %s:%d".formatted(name, address.replace(":", ""), RAFT_PORT)
        : "";
  }
}
