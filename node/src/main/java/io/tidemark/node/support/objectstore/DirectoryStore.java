package io.tidemark.node.support.objectstore;

import static io.tidemark.files.DurableFiles.fsyncDirectory;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Objects as files in a directory that all nodes share, such as an NFS mount. A file is written and
 * fsynced under a temporary name, and then claims its key with a hard link, which never replaces
 * another file.
 */
public final class DirectoryStore implements ObjectStore {
  private static final String STAGING = ".staging/";
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** For fsyncing a large file, or reading a large directory. */
  private static final Duration BULK_TIMEOUT = Duration.ofMinutes(5);

  /** Creates a hard link. Tests imitate the faults of NFS here. */
  @FunctionalInterface
  interface Linker {
    void link(Path link, Path existing) throws IOException;
  }

  private final Path root;
  private final Linker linker;
  private final TimedIo io;

  public DirectoryStore(Path root) {
    this(root, Files::createLink);
  }

  DirectoryStore(Path root, Linker linker) {
    this.root = root.toAbsolutePath();
    this.linker = linker;
    this.io = new TimedIo("the directory " + root, TIMEOUT);
  }

  @Override
  public void initialize() throws IOException {
    io.run(() -> {
      createDirectory(root);
      createDirectory(root.resolve(STAGING));
    });
  }

  @Override
  public boolean putIfAbsent(String key, byte[] bytes) throws IOException {
    return io.call(() -> {
      Path staged = newStagingPath();
      try {
        try (OutputStream out = PrivateFiles.newOutputStream(staged)) {
          out.write(bytes);
        }
        return publish(staged, key);
      } finally {
        Files.deleteIfExists(staged);
      }
    });
  }

  @Override
  public boolean upload(String key, long sizeBytes, Content content) throws IOException {
    Path staged = io.call(this::newStagingPath);
    try {
      try (OutputStream out =
          io.writing(io.call(() -> PrivateFiles.open(staged, CREATE_NEW, WRITE)))) {
        deleteAbandoned(io.call(() -> Files.getLastModifiedTime(staged).toInstant()));
        content.writeTo(out);
      }
      return io.call(BULK_TIMEOUT, () -> publish(staged, key));
    } finally {
      io.run(() -> Files.deleteIfExists(staged));
    }
  }

  private Path newStagingPath() throws IOException {
    Path staging = root.resolve(STAGING);
    if (!Files.isDirectory(staging)) {
      requireRoot();
      try (Stream<String> entries = keys("")) {
        if (entries.findAny().isEmpty()) {
          throw new IOException(
              "the directory %s is empty; is its volume mounted?".formatted(root));
        }
      }
      createDirectory(staging); // Copies of an archive may lack empty directories.
    }
    return staging.resolve(UUID.randomUUID().toString());
  }

  private boolean publish(Path staged, String key) throws IOException {
    DurableFiles.fsync(staged);
    Path file = root.resolve(key);
    Path folder = requireNonNull(file.getParent());
    createDirectory(folder);
    boolean created;
    // NFS can report success for a link that failed, and EEXIST for a retransmitted one that
    // didn't.
    try {
      linker.link(file, staged);
      created = Files.mismatch(file, staged) < 0;
    } catch (FileAlreadyExistsException e) {
      created = Files.isSameFile(file, staged);
    }
    // Also for another writer's file: that writer may have died before its fsync.
    fsyncDirectory(folder);
    return created;
  }

  /** Deletes what killed writers left behind. */
  private void deleteAbandoned(Instant now) throws IOException {
    forEach(
        STAGING,
        "",
        file -> {
          if (file.modified().plus(ABANDONED_AFTER).isBefore(now)) {
            delete(file.key());
          }
        });
  }

  @Override
  public InputStream download(String key) throws IOException {
    try {
      return io.reading(io.call(() -> FileChannel.open(root.resolve(key))));
    } catch (NoSuchFileException e) {
      io.run(this::requireRoot);
      throw e;
    }
  }

  @Override
  public List<StoredObject> list(String folder, String after, int limit) throws IOException {
    io.run(this::requireRoot);
    return io.call(BULK_TIMEOUT, () -> readPage(folder, after, limit));
  }

  private List<StoredObject> readPage(String folder, String after, int limit) throws IOException {
    // A scan may miss a new file and yet see a newer one, which would look like a hole. So one scan
    // finds the last key, and the next sees all files that were created before it.
    String last;
    try (Stream<String> keys = keys(folder)) {
      last = keys.max(Comparator.naturalOrder()).orElse("");
    }
    List<StoredObject> page = new ArrayList<>();
    String position = after;
    while (page.size() < limit && position.compareTo(last) < 0) {
      SortedSet<String> keys = firstKeys(folder, position, last, limit - page.size());
      for (String key : keys) {
        try {
          var file = Files.readAttributes(root.resolve(key), BasicFileAttributes.class);
          page.add(new StoredObject(key, file.size(), file.lastModifiedTime().toInstant()));
        } catch (NoSuchFileException e) {
          // Deleted since the scan. The next round fills the page.
        }
      }
      position = keys.isEmpty() ? last : keys.getLast();
    }
    return page;
  }

  private SortedSet<String> firstKeys(String folder, String after, String last, int limit)
      throws IOException {
    SortedSet<String> first = new TreeSet<>();
    try (Stream<String> keys = keys(folder)) {
      keys.filter(key -> key.compareTo(after) > 0 && key.compareTo(last) <= 0)
          .forEach(key -> {
            first.add(key);
            if (first.size() > limit) {
              first.removeLast();
            }
          });
    }
    return first;
  }

  /** Skips hidden files, such as those that NFS and rsync create. */
  @SuppressWarnings("StreamResourceLeak") // The caller closes it.
  private Stream<String> keys(String folder) throws IOException {
    try {
      return Files.list(root.resolve(folder))
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> !name.startsWith("."))
          .map(folder::concat);
    } catch (NoSuchFileException e) {
      requireRoot();
      return Stream.empty();
    }
  }

  @Override
  public void delete(String key) throws IOException {
    io.run(() -> Files.deleteIfExists(root.resolve(key)));
  }

  @Override
  public void close() {
    io.close();
  }

  private void requireRoot() throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException(
          "there is no directory %s; check the path, and that its volume is mounted"
              .formatted(root));
    }
  }

  private static void createDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      PrivateFiles.createDirectory(directory);
      fsyncDirectory(requireNonNull(directory.getParent()));
    }
  }
}
