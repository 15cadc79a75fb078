package io.tidemark.snapshot;

import io.tidemark.core.value.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the files of a checkpoint. They and the manifest itself are stored under their SHA-256 in
 * one directory, {@value #DIRECTORY}, so that snapshots share the files that they have in common.
 */
public record Manifest(List<Entry> files) {

  /** The name of the directory, which lies beside that of the snapshots. */
  public static final String DIRECTORY = "checkpoints";

  private static final Logger LOG = LoggerFactory.getLogger(Manifest.class);
  private static final String FIRST_LINE = "tidemark checkpoint 1";
  private static final Pattern CHECKSUM = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern LINE =
      Pattern.compile("([0-9a-f]{64}) ([0-9]{1,18}) ([A-Z0-9][A-Za-z0-9.-]{0,63})");

  /**
   * One file of a checkpoint.
   *
   * @param checksum its SHA-256 in hex
   * @param name its name in RocksDB's directory
   */
  public record Entry(String checksum, long sizeBytes, String name) {

    /** Describes a file by reading it. */
    public static Entry of(Path file) throws IOException {
      return new Entry(checksumOf(file), Files.size(file), String.valueOf(file.getFileName()));
    }

    /** Returns whether this is an SST file. Only those are large, and only those never change. */
    public boolean isTable() {
      return name.endsWith(".sst");
    }

    /** Returns the file's name in {@value #DIRECTORY}. */
    public String storedName() {
      return checksum + (isTable() ? ".sst" : ".meta");
    }

    /**
     * Checks the stored file.
     *
     * @param content whether to read it; otherwise only its size is checked
     * @throws BrokenSnapshotException if it is missing or differs
     */
    public void verify(Path checkpoints, boolean content) throws IOException {
      Path file = checkpoints.resolve(storedName());
      if (!Files.isRegularFile(file)) {
        throw BrokenSnapshotException.inCheckpoint(file, "is missing");
      }
      if (Files.size(file) != sizeBytes) {
        throw BrokenSnapshotException.inCheckpoint(
            file, "has %d bytes instead of %d".formatted(Files.size(file), sizeBytes));
      }
      if (content && !checksumOf(file).equals(checksum)) {
        throw BrokenSnapshotException.inCheckpoint(file, "does not match its checksum");
      }
    }
  }

  public Manifest {
    files = List.copyOf(files);
  }

  /** Returns the name in {@value #DIRECTORY} of the manifest with this id. */
  public static String storedName(String id) {
    if (!CHECKSUM.matcher(id).matches()) {
      throw new IllegalArgumentException("not the id of a manifest: " + id);
    }
    return id + ".manifest";
  }

  /**
   * Reads and verifies a manifest.
   *
   * @throws BrokenSnapshotException if it is missing or corrupt
   */
  public static Manifest read(Path checkpoints, String id) throws IOException {
    Path file = checkpoints.resolve(storedName(id));
    if (!Files.isRegularFile(file)) {
      throw BrokenSnapshotException.inCheckpoint(file, "is missing");
    }
    List<Entry> files = new ArrayList<>();
    for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
      Matcher entry = LINE.matcher(line);
      if (entry.matches()) {
        files.add(new Entry(entry.group(1), Long.parseLong(entry.group(2)), entry.group(3)));
      }
    }
    Manifest manifest = new Manifest(files);
    if (!manifest.id().equals(id) || !checksumOf(file).equals(id)) {
      throw BrokenSnapshotException.inCheckpoint(file, "does not match its checksum");
    }
    return manifest;
  }

  /** Returns the content of the manifest's file. */
  public String text() {
    return files.stream()
        .map(file -> file.checksum() + " " + file.sizeBytes() + " " + file.name() + "\n")
        .collect(Collectors.joining("", FIRST_LINE + "\n", ""));
  }

  /** Returns the SHA-256 of the text, by which a snapshot names its manifest. */
  public String id() {
    return HexFormat.of().formatHex(Sha256.of(text()));
  }

  /** Returns the total size of the files. */
  public long sizeBytes() {
    return files.stream().mapToLong(Entry::sizeBytes).sum();
  }

  /**
   * Checks that all files exist with the right size, and verifies the small ones. This takes no
   * longer for a large history; RocksDB verifies the blocks of SST files when it reads them.
   *
   * @throws BrokenSnapshotException if one is missing or differs
   */
  public void requireFiles(Path checkpoints) throws IOException {
    for (Entry file : files) {
      file.verify(checkpoints, !file.isTable());
    }
  }

  /** Creates a directory that RocksDB can open and change, without copying the SST files. */
  public void linkInto(Path checkpoints, Path directory) throws IOException {
    requireFiles(checkpoints);
    Files.createDirectories(directory);
    for (Entry file : files) {
      Path stored = checkpoints.resolve(file.storedName());
      Path link = directory.resolve(file.name());
      if (!file.isTable() || !tryLink(link, stored)) {
        Files.copy(stored, link);
      }
    }
  }

  private static boolean tryLink(Path link, Path stored) {
    try {
      Files.createLink(link, stored);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      LOG.warn("copying {}, because it can't be hard-linked: {}", stored, e.toString());
      return false;
    }
  }

  /** Returns the SHA-256 of a file in hex. */
  public static String checksumOf(Path file) throws IOException {
    MessageDigest digest = Sha256.begin();
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[1 << 16];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        digest.update(buffer, 0, read);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
