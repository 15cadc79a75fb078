package io.tidemark.node.cluster.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A directory that records which data directories belong to a cluster, and {@linkplain
 * ProgressRecord how far each has come}. Nodes may share it.
 *
 * <ol>
 *   <li>A data directory has a file for its configured path, and one for its real path. So neither
 *       a redirected link nor another link to the same directory hides it.
 *   <li>A file's name is a hash of that path, so a damaged file still marks its data directory.
 *   <li>Only {@link #forget} deletes files. A data directory that is gone is what they reveal.
 * </ol>
 */
public record StateDirectory(Path path) {

  private static final String SUFFIX = ".cluster";
  private static final int FILE_BYTES_MAX = 1 << 16;

  /**
   * The content of a file. A field is empty if it is unknown, as in a damaged file.
   *
   * @param peers the setting of that name
   */
  record Entry(String clusterId, String dataDir, String node, String peers, String configFile) {}

  /** Records a data directory; durable when the method returns. */
  void write(Path dataDir, Entry entry) throws IOException {
    create();
    Properties content = new Properties();
    content.setProperty("cluster_id", entry.clusterId());
    content.setProperty("data_dir", entry.dataDir());
    content.setProperty("name", entry.node());
    content.setProperty("peers", entry.peers());
    content.setProperty("config", entry.configFile());
    for (Path file : filesOf(dataDir)) {
      // Containers that share this directory write the same file at the same time.
      Path temporary = Files.createTempFile(path, null, null);
      try {
        try (Writer out = Files.newBufferedWriter(temporary)) {
          content.store(out, "Keeps an empty data directory from forming a second cluster.");
        }
        DurableFiles.fsync(temporary);
        DurableFiles.move(temporary, file);
      } finally {
        Files.deleteIfExists(temporary);
      }
    }
  }

  /** Returns what is recorded of a data directory, which need not exist. */
  List<Entry> entriesOf(Path dataDir) {
    return filesOf(dataDir).stream().filter(Files::exists).map(StateDirectory::read).toList();
  }

  /** Returns what is recorded of all data directories. */
  List<Entry> entries() throws IOException {
    return files(SUFFIX).stream().map(StateDirectory::read).toList();
  }

  /**
   * Deletes the records of a data directory, under all its paths.
   *
   * @return whether there were any
   */
  public boolean forget(Path dataDir) throws IOException {
    List<Path> own = filesOf(dataDir);
    boolean found = false;
    for (Path file : files(SUFFIX, ProgressRecord.SUFFIX)) {
      String recorded =
          file.toString().endsWith(SUFFIX) ? read(file).dataDir() : ProgressRecord.dataDirOf(file);
      if (own.contains(file)
          || (!recorded.isEmpty() && realPath(Path.of(recorded)).equals(realPath(dataDir)))) {
        found |= Files.deleteIfExists(file);
      }
    }
    if (found) {
      DurableFiles.fsyncDirectory(path);
    }
    return found;
  }

  /** Resolves the links in as much of an absolute path as exists. */
  static Path realPath(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      Path parent = path.getParent();
      return parent == null ? path : realPath(parent).resolve(path.getFileName());
    }
  }

  void create() throws IOException {
    List<Path> missing = new ArrayList<>();
    for (Path each = path; each != null && !Files.exists(each); each = each.getParent()) {
      missing.add(each);
    }
    PrivateFiles.createDirectory(path);
    for (Path created : missing) {
      DurableFiles.fsyncParent(created);
    }
  }

  private List<Path> files(String... suffixes) throws IOException {
    return DurableFiles.list(path).stream()
        .filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
        .toList();
  }

  private List<Path> filesOf(Path dataDir) {
    return Stream.of(dataDir, realPath(dataDir))
        .distinct()
        .map(each -> path.resolve(UUID.nameUUIDFromBytes(each.toString().getBytes(UTF_8)) + SUFFIX))
        .toList();
  }

  private static Entry read(Path file) {
    Properties content = new Properties();
    try {
      if (Files.size(file) <= FILE_BYTES_MAX) {
        try (Reader in = Files.newBufferedReader(file)) {
          content.load(in);
        }
      }
      return new Entry(
          content.getProperty("cluster_id", ""),
          Path.of(content.getProperty("data_dir", "")).toString(),
          content.getProperty("name", ""),
          content.getProperty("peers", ""),
          content.getProperty("config", ""));
    } catch (IOException | IllegalArgumentException e) {
      return new Entry("", "", "", "", "");
    }
  }
}
