package io.tidemark.tools.certs;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes files durably. Permissions are set at creation, so a secret is never exposed. */
final class CertificateFiles {

  private static final String FOR_ALL = "rw-r--r--";
  private static final String FOR_OWNER = "rw-------";
  private static final String FOLDER = "rwx------";

  private CertificateFiles() {}

  /** Creates a file that only its owner can read. Fails if the file exists. */
  static void writeSecret(Path file, String text) throws IOException {
    write(file, text, FOR_OWNER);
  }

  /** Creates a world-readable file. Fails if the file exists. */
  static void writePublic(Path file, String text) throws IOException {
    write(file, text, FOR_ALL);
  }

  /** Atomically replaces a world-readable file. */
  static void replacePublic(Path file, String text) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(next);
    write(next, text, FOR_ALL);
    move(next, file);
  }

  /** Renames a file or a folder durably. */
  static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncParent(to);
  }

  /** Creates an owner-only directory and its parents, unless it exists. */
  static void makeFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder, attributes(FOLDER));
      DurableFiles.fsyncParent(folder);
    }
  }

  private static void write(Path file, String text, String permissions) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, Set.of(CREATE_NEW, WRITE), attributes(permissions))) {
      ByteBuffer content = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
      while (content.hasRemaining()) {
        channel.write(content);
      }
      channel.force(true);
    }
    DurableFiles.fsyncParent(file);
  }

  private static FileAttribute<?>[] attributes(String permissions) {
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
      return new FileAttribute<?>[0];
    }
    Set<PosixFilePermission> set = PosixFilePermissions.fromString(permissions);
    return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(set)};
  }
}
