package io.tidemark.jepsen.run;

import io.tidemark.crypto.MasterKeys;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.StateFile;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.history.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the registry from each node's own copy of the state. It is read repeatedly during a run,
 * because old ranges are deleted.
 */
final class Registry {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String F = "registry";

  private final History history;
  private final Path directory;
  private final int members;
  private final MasterKeys keys;

  /**
   * Creates a reader.
   *
   * @param directory for the copies
   * @param members how many nodes must have the same state in the end
   */
  Registry(History history, Path directory, int members, MasterKeys keys) {
    this.history = history;
    this.directory = directory;
    this.members = members;
    this.keys = keys;
  }

  /** Reads a node's state. Returns false if the node did not provide it. */
  boolean read(Node node, int process) {
    ObjectNode request = JSON.createObjectNode().put("node", node.name());
    history.add(process, Operation.Type.INVOKE, F, node.name(), request);
    Path copy = directory.resolve(node.name() + ".snapshot");
    Optional<String> failure = node.client().download("/v1/cluster/snapshot", copy);
    if (failure.isPresent()) {
      history.add(process, Operation.Type.FAIL, F, node.name(), request, failure.get());
      return false;
    }
    try {
      ObjectNode read = StateFile.describe(copy, keys, request.deepCopy());
      history.add(process, Operation.Type.OK, F, node.name(), read.put("members", members));
      Files.delete(copy);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
