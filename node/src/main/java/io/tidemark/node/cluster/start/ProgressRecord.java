package io.tidemark.node.cluster.start;

import static io.tidemark.node.cluster.start.StateDirectory.realPath;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.clock.Ticker;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.RecordPlaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member's latest {@link Sighting} of itself, in its {@link StateDirectory}. It reveals a data
 * disk that was rolled back, even if no other node knows better.
 *
 * <p>The file is named after the cluster, the node and the path of its data, because nodes may
 * share a state directory. All methods but {@link #fault} may hang with that directory's disk.
 */
final class ProgressRecord {

  static final String SUFFIX = ".progress";

  /** The root of a container, and memory. */
  private static final Set<String> TRANSIENT_FILE_SYSTEMS =
      Set.of("overlay", "fuse.fuse-overlayfs", "aufs", "tmpfs", "ramfs");

  record Content(String dataDir, String node, Sighting seen) {}

  /** A readable record, and its file. */
  record Found(Path file, Sighting seen) {}

  /** Returns the type of the file system that holds a path. */
  interface FileSystems {
    FileSystems OF_MACHINE = path -> Files.getFileStore(path).type();

    String typeOf(Path path) throws IOException;
  }

  private final NodeConfig config;
  private final @Nullable RecordPlaces places;
  private final FileSystems fileSystems;
  private final Ticker ticker;
  private final List<SightingsFile<Content>> files;
  private @Nullable SightingsFile<Content> inUse;
  private volatile @Nullable String readFault;
  private volatile @Nullable String writeFault;
  private volatile @Nullable Long writingSinceNanos;

  ProgressRecord(NodeConfig config, String clusterId, FileSystems fileSystems, Ticker ticker) {
    this.config = config;
    this.ticker = ticker;
    this.places = config.start().discovery().places();
    this.fileSystems = fileSystems;
    String key = String.join("\n", clusterId, config.name().value(), config.dataDir().toString());
    String name = UUID.nameUUIDFromBytes(key.getBytes(UTF_8)) + SUFFIX;
    this.files =
        (places == null ? List.<Path>of() : places.stateDirectories())
            .stream()
                .map(state -> new SightingsFile<>(state.resolve(name), Content.class))
                .toList();
  }

  /** Returns the records in all state directories. One that is unreadable counts as absent. */
  List<Found> read() {
    List<Found> found = new ArrayList<>();
    for (SightingsFile<Content> file : files) {
      try {
        Optional<Content> content = file.read();
        if (content.isPresent() && !isOfEarlierTrial(file.path())) {
          found.add(new Found(file.path(), content.get().seen()));
        }
      } catch (IOException e) {
        unreadable("%s was unreadable (%s)".formatted(file.path(), e.getMessage()));
      }
    }
    return found;
  }

  void unreadable(String why) {
    readFault = "it started without comparing its disk with its record, because " + why;
  }

  /**
   * Tests unpack the same data into the same temporary folder, which they create anew each time.
   */
  private boolean isOfEarlierTrial(Path file) throws IOException {
    Path data = config.dataDir();
    for (Path temporary : places == null ? List.<Path>of() : places.temporaryDirectories()) {
      if (data.startsWith(temporary) && data.getNameCount() > temporary.getNameCount() + 1) {
        Path folder = temporary.resolve(data.getName(temporary.getNameCount()));
        BasicFileAttributes attributes = Files.readAttributes(folder, BasicFileAttributes.class);
        // A file system that has no creation times returns the time of the last change.
        return !attributes.creationTime().equals(attributes.lastModifiedTime())
            && attributes.creationTime().compareTo(Files.getLastModifiedTime(file)) > 0;
      }
    }
    return false;
  }

  /** Deletes the records; durable when the method returns. */
  void delete() throws IOException {
    for (SightingsFile<Content> file : files) {
      if (Files.exists(file.path())) {
        Files.delete(file.path());
        DurableFiles.fsyncParent(file.path());
      }
    }
  }

  /** Writes to the first state directory that works. A failure is reported by {@link #fault}. */
  synchronized void write(Sighting own) {
    writingSinceNanos = ticker.nanos();
    try {
      store(new Content(config.dataDir().toString(), config.name().value(), own));
    } finally {
      writingSinceNanos = null;
    }
  }

  private void store(Content content) {
    List<String> faults = new ArrayList<>();
    for (SightingsFile<Content> file : files) {
      Path state = file.path().resolveSibling("");
      if (realPath(state).startsWith(realPath(config.dataDir()))) {
        faults.add(state + " is inside the data directory");
        continue;
      }
      try {
        new StateDirectory(state).create();
        file.write(content);
        if (!file.equals(inUse)) {
          inUse = file;
          writeFault = transience(state);
        }
        return;
      } catch (IOException e) {
        faults.add("%s can't be written (%s)".formatted(state, e));
      }
    }
    inUse = null;
    writeFault = faults.isEmpty() ? null : String.join(", ", faults);
  }

  /** A node whose data goes with the container too has nothing to return to. */
  private @Nullable String transience(Path state) {
    try {
      String type = fileSystems.typeOf(state);
      return TRANSIENT_FILE_SYSTEMS.contains(type)
              && !TRANSIENT_FILE_SYSTEMS.contains(fileSystems.typeOf(config.dataDir()))
          ? "%s is on a file system of type %s, which is lost with the container or at a reboot"
              .formatted(state, type)
          : null;
    } catch (IOException _) {
      return null; // No mount table, as in a chroot.
    }
  }

  /**
   * Returns why the record can't be relied on. A node with a {@code cluster_id_file} need not have
   * a state directory: the pods of the Helm chart have no lasting disk but that of their data.
   */
  Optional<String> fault() {
    Long since = writingSinceNanos;
    if (since != null && ticker.nanos() - since > OlderDiskGuard.RECORD_WAIT_MAX.toNanos()) {
      return Optional.of("its state directory doesn't respond");
    }
    return Optional.ofNullable(writeFault)
        .filter(_ -> config.start().discovery().clusterIdFile() == null)
        .or(() -> Optional.ofNullable(readFault));
  }

  /** Returns the data directory that a record is of; an empty string if it is unreadable. */
  static String dataDirOf(Path file) {
    try {
      return new SightingsFile<>(file, Content.class).read().map(Content::dataDir).orElse("");
    } catch (IOException _) {
      return "";
    }
  }
}
