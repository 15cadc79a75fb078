package io.tidemark.node.access;

import io.tidemark.node.config.identity.NodeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;

/**
 * A random secret in this node's data directory that only the node's OS user can read. A caller
 * that knows it can read the directory, and thus all of the node's data, so it may also reset the
 * root key. The secret is valid once, and is regenerated at every start. Thread-safe.
 */
public final class DiskProof {

  private static final int BYTES = 32;
  private static final FileAttribute<?> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  private final Path file;
  private final SecureRandom random;
  private String text;

  private DiskProof(Path file, SecureRandom random, String text) {
    this.file = file;
    this.random = random;
    this.text = text;
  }

  /** Writes a new proof into a directory. */
  public static DiskProof in(Path directory, SecureRandom random) throws IOException {
    Path file = NodeFile.ACCESS_PROOF.in(directory.toAbsolutePath().normalize());
    return new DiskProof(file, random, write(file, random));
  }

  /** Returns the path of the file. */
  public Path file() {
    return file;
  }

  /** Returns whether the text matches the proof, and replaces the proof if it does. */
  synchronized boolean take(String offered) throws IOException {
    boolean same =
        MessageDigest.isEqual(
            text.getBytes(StandardCharsets.UTF_8),
            offered.strip().getBytes(StandardCharsets.UTF_8));
    if (same) {
      text = write(file, random);
    }
    return same;
  }

  private static String write(Path file, SecureRandom random) throws IOException {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    String text = HexFormat.of().formatHex(bytes);
    Path next = file.resolveSibling(file.getFileName() + ".tmp");
    Files.deleteIfExists(next);
    try (FileChannel channel =
        FileChannel.open(
            next, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY)) {
      ByteBuffer buffer = StandardCharsets.US_ASCII.encode(text + "\n");
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    return text;
  }
}
