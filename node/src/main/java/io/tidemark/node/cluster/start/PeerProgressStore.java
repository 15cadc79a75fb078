package io.tidemark.node.cluster.start;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import io.tidemark.node.config.identity.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * The latest progress that this node has observed for each peer. A starting peer compares its disk
 * with it to detect a stale copy. The values only increase. They are kept in memory and saved
 * periodically, so that they survive a restart of the whole cluster. Thread-safe.
 */
public final class PeerProgressStore {

  private static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .build();

  /** The version that this code writes, and the highest that it reads. */
  private static final int VERSION = 1;

  private static final TypeReference<TreeMap<String, ObservedProgress>> SEEN =
      new TypeReference<>() {};

  private final ChecksummedFile file;
  private final SortedMap<NodeName, ObservedProgress> seen = new TreeMap<>();
  private boolean changed;

  private PeerProgressStore(ChecksummedFile file) {
    this.file = file;
  }

  /**
   * Reads the file, if there is one.
   *
   * @throws IOException if it is damaged
   */
  public static PeerProgressStore open(Path path) throws IOException {
    PeerProgressStore store = new PeerProgressStore(new ChecksummedFile(path));
    String text = store.file.read().orElse("{}");
    try {
      JsonNode content = JSON.readTree(text);
      boolean versioned = content.path("version").isInt();
      if (versioned && content.path("version").asInt() > VERSION) {
        throw new IOException(
            "%s is of version %d, and this node supports up to %d; upgrade this node"
                .formatted(path, content.path("version").asInt(), VERSION));
      }
      // The unversioned format contains only the map.
      JSON.convertValue(versioned ? content.path("seen") : content, SEEN)
          .forEach((name, progress) -> store.seen.put(new NodeName(name), progress));
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException("%s can't be parsed".formatted(path), e);
    }
    return store;
  }

  /** Returns the observed progress of a node. */
  public synchronized ObservedProgress of(NodeName node) {
    return seen.getOrDefault(node, ObservedProgress.NOTHING);
  }

  /** Merges a new observation. */
  public synchronized void record(NodeName node, ObservedProgress progress) {
    ObservedProgress before = of(node);
    ObservedProgress after = before.merge(progress);
    if (!after.equals(before)) {
      seen.put(node, after);
      changed = true;
    }
  }

  /** Writes the file if anything has changed. */
  public void save() throws IOException {
    Map<String, ObservedProgress> content = new TreeMap<>();
    synchronized (this) {
      if (!changed) {
        return;
      }
      changed = false;
      seen.forEach((node, progress) -> content.put(node.value(), progress));
    }
    boolean written = false;
    try {
      file.write(JSON.writeValueAsString(new Stored(VERSION, content)) + "\n");
      written = true;
    } finally {
      if (!written) {
        markChanged();
      }
    }
  }

  private synchronized void markChanged() {
    changed = true;
  }

  /** The file's fields. */
  private record Stored(int version, Map<String, ObservedProgress> seen) {}
}
