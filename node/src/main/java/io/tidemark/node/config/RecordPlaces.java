package io.tidemark.node.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a node records that its data directory belongs to a cluster, and what helps it to recognize
 * its record if {@code data_dir} is mistyped.
 *
 * @param stateDirectories the directories for records, the preferred one first
 * @param configFile the node's configuration file; null for none
 * @param temporaryDirectories where tests and trials keep data that nobody returns to
 */
public record RecordPlaces(
    List<Path> stateDirectories, @Nullable Path configFile, List<Path> temporaryDirectories) {

  private static final String HOME = "HOME";

  public RecordPlaces {
    stateDirectories = List.copyOf(stateDirectories);
    temporaryDirectories = List.copyOf(temporaryDirectories);
  }

  /** Returns this process's variables, with the account's home if {@code HOME} is not set. */
  public static Map<String, String> processEnvironment() {
    Map<String, String> environment = new HashMap<>(System.getenv());
    if (absolute(environment.get(HOME)).isEmpty()) {
      environment.put(HOME, System.getProperty("user.home"));
    }
    return environment;
  }

  /** Follows the XDG base directory specification, and systemd's {@code StateDirectory=}. */
  public static RecordPlaces of(
      Path dataDir, @Nullable Path configFile, Map<String, String> environment) {
    Optional<Path> chosen = absolute(environment.get("XDG_STATE_HOME"));
    List<Path> bases = new ArrayList<>();
    chosen.ifPresent(bases::add);
    // A service's first directory is usually its data disk, and so is one that contains the data.
    for (String entry :
        List.of(environment.getOrDefault("STATE_DIRECTORY", "").split(":", -1)).reversed()) {
      absolute(entry).filter(base -> !dataDir.startsWith(base)).ifPresent(bases::add);
    }
    if (chosen.isEmpty()) {
      absolute(environment.get(HOME)).ifPresent(home -> bases.add(home.resolve(".local/state")));
    }
    return new RecordPlaces(
        bases.stream().map(base -> base.resolve("tidemark")).toList(),
        configFile,
        Stream.of("/tmp", "/var/tmp", environment.getOrDefault("TMPDIR", ""))
            .flatMap(text -> absolute(text).stream())
            .toList());
  }

  private static Optional<Path> absolute(@Nullable String text) {
    try {
      return Optional.ofNullable(text).map(Path::of).filter(Path::isAbsolute).map(Path::normalize);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
