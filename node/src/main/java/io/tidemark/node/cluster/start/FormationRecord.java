package io.tidemark.node.cluster.start;

import static io.tidemark.node.cluster.start.StateDirectory.realPath;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.start.StateDirectory.Entry;
import io.tidemark.node.config.Discovery;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.RecordPlaces;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.schedule.BackgroundRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The record, outside a data directory, that the directory belongs to a cluster. It keeps the node
 * from forming a second cluster if its data is gone. A cluster needs all its founders, so one
 * founder's record is enough.
 *
 * <p>The record is the {@code cluster_id_file}, by which {@link FirstStart} then only joins that
 * cluster. Without a usable one it is in a {@link StateDirectory}, and prevents nothing but
 * forming.
 */
public final class FormationRecord {

  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

  private final NodeConfig config;
  private final Discovery discovery;

  public FormationRecord(NodeConfig config) {
    this.config = config;
    this.discovery = config.start().discovery();
  }

  /**
   * Makes the record durable.
   *
   * @return why there is no record, although the node should keep one
   */
  public Optional<String> keep(String clusterId) {
    RecordPlaces places = discovery.places();
    if (places == null) {
      return Optional.empty();
    }
    List<String> faults = new ArrayList<>();
    Path file = discovery.clusterIdFile();
    if (file != null && succeeds(file, () -> keepInFile(file, clusterId), faults)) {
      return Optional.empty();
    }
    for (Path path : places.stateDirectories()) {
      if (succeeds(path, () -> keepIn(new StateDirectory(path), clusterId, places), faults)) {
        return Optional.empty();
      }
    }
    return Optional.of(faults.isEmpty() ? "it has no home directory" : String.join(", ", faults));
  }

  /** Like {@link #keep}, but doesn't wait for a disk that hangs. */
  public Optional<String> keepWithin(Duration waitMax, String clusterId) {
    Optional<String> late = Optional.of("the disk of that record doesn't respond");
    return new BackgroundRead<>("the record of the cluster", late, waitMax, () -> keep(clusterId))
        .get();
  }

  private interface Write {
    void run() throws IOException;
  }

  private boolean succeeds(Path place, Write write, List<String> faults) {
    if (realPath(place).startsWith(realPath(config.dataDir()))) {
      faults.add(place + " is inside the data directory");
      return false;
    }
    try {
      write.run();
      return true;
    } catch (IOException e) {
      faults.add("%s can't be written (%s)".formatted(place, e));
      return false;
    }
  }

  /** Others may write the file instead: an operator, a reconciler, or a node that shares it. */
  private void keepInFile(Path file, String clusterId) throws IOException {
    try {
      if (!fileNames(clusterId)) {
        DurableFiles.replace(realPath(file), (clusterId + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      if (!fileNames(clusterId)) {
        throw e;
      }
    }
  }

  private boolean fileNames(String clusterId) throws IOException {
    return discovery.readClusterId().equals(Optional.of(clusterId));
  }

  private void keepIn(StateDirectory state, String clusterId, RecordPlaces places)
      throws IOException {
    Path dataDir = config.dataDir();
    String configFile = Objects.toString(places.configFile(), "");
    try {
      state.write(
          dataDir,
          new Entry(clusterId, dataDir.toString(), config.name().value(), peers(), configFile));
    } catch (IOException e) {
      if (state.entriesOf(dataDir).isEmpty()) {
        throw e;
      }
    }
  }

  /**
   * Returns why the node must wait instead of forming a cluster.
   *
   * @param begun the cluster that the node has begun to form; null if it is empty
   * @throws StartRefusedException if a state directory has a record of another cluster, unless the
   *     node would join its members by itself when they return
   */
  Optional<String> reasonToWait(@Nullable String begun) throws IOException, StartRefusedException {
    Optional<String> refusal = refusal(begun);
    if (refusal.isPresent() && !config.joinsAutomatically()) {
      throw new StartRefusedException(StartRefusedException.Kind.CONFLICT, refusal.get());
    }
    return refusal;
  }

  private Optional<String> refusal(@Nullable String begun) throws IOException {
    RecordPlaces places = discovery.places();
    if (places == null) {
      return Optional.empty();
    }
    for (Path path : places.stateDirectories()) {
      StateDirectory state = new StateDirectory(path);
      for (Entry entry : state.entriesOf(config.dataDir())) {
        if (!entry.clusterId().equals(begun)) {
          return Optional.of(dataIsGone(entry, state));
        }
      }
      if (begun == null && Files.isReadable(path)) {
        for (Entry entry : state.entries()) {
          if (isThisNodeElsewhere(entry, places)) {
            return Optional.of(dataIsElsewhere(entry, state));
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Detects a mistyped {@code data_dir}, or a relative one in another working directory. Unrelated
   * trials use the same names and ports too, so data that was deleted proves nothing, and data in a
   * temporary directory counts only if the configuration file is the same.
   */
  private boolean isThisNodeElsewhere(Entry entry, RecordPlaces places) {
    Path other = Path.of(entry.dataDir());
    if (!entry.node().equals(config.name().value())
        || !entry.peers().equals(peers())
        || !Files.exists(NodeFile.IDENTITY.in(other))) {
      return false;
    }
    Path configFile = places.configFile();
    return (configFile != null && entry.configFile().equals(configFile.toString()))
        || places.temporaryDirectories().stream()
            .noneMatch(temporary -> realPath(other).startsWith(realPath(temporary)));
  }

  private String peers() {
    return config.peers().entrySet().stream()
        .map(peer -> peer.getKey() + "=" + peer.getValue())
        .collect(Collectors.joining(","));
  }

  private String dataIsGone(Entry entry, StateDirectory state) {
    return "data directory %s is empty, but it belonged to %s, whose IDs a new cluster would issue again. If its disk isn't mounted, mount it and start the node again. If a majority of the members have their data, start them%s. If the cluster is lost, restore a backup or the archive: see tidemark snapshot restore --help. %s"
        .formatted(
            config.dataDir(),
            entry.clusterId().isEmpty() ? "a cluster" : "cluster " + entry.clusterId(),
            config.joinsAutomatically() ? "" : ", and this node with --join existing",
            startOver(config.dataDir(), state));
  }

  private String dataIsElsewhere(Entry entry, StateDirectory state) {
    return "data directory %s is empty, but node %s with the same peers has the data of cluster %s in %s, whose IDs a new cluster would issue again. Correct data_dir. %s"
        .formatted(
            config.dataDir(),
            config.name(),
            entry.clusterId(),
            entry.dataDir(),
            startOver(Path.of(entry.dataDir()), state));
  }

  private static String startOver(Path dataDir, StateDirectory state) {
    return "To start over on purpose, which repeats IDs, run: "
        + forgetCommand(dataDir, state.path());
  }

  /** Names the state directory, because an operator's shell lacks the variables of a service. */
  static String forgetCommand(Path dataDir, Path state) {
    return "tidemark node forget --data-dir %s --state-dir %s"
        .formatted(quoted(dataDir), quoted(state));
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return PLAIN_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
