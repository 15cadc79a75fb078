package io.tidemark.files;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Creates files (0600) and directories (0700) that only their owner can access, whatever the umask.
 * The mode is set at creation, so another user never gets a chance to open them.
 */
public final class PrivateFiles {

  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> DIRECTORY =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> OTHERS =
      PosixFilePermissions.fromString("------rwx");

  private PrivateFiles() {}

  /**
   * Creates a private directory; an existing one stays as it is. Missing parents get the default
   * mode, because the directories of other users may come to share them.
   */
  public static Path createDirectory(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    return Files.createDirectories(directory, attributes(directory, DIRECTORY));
  }

  /** Opens a file, which is private if this call creates it. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, Set.of(options), attributes(file, FILE));
  }

  /** Creates an empty private file in place of any leftover, which others may have open. */
  public static Path recreate(Path file) throws IOException {
    if (!Files.isDirectory(file)) {
      Files.deleteIfExists(file);
    }
    return Files.createFile(file, attributes(file, FILE));
  }

  /**
   * Writes a new private file.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static OutputStream newOutputStream(Path file) throws IOException {
    return Channels.newOutputStream(open(file, CREATE_NEW, WRITE));
  }

  /**
   * Removes the permissions of group and others from one file or directory, if this process may.
   * That fails for what belongs to another user, and on file systems without modes.
   */
  public static void tighten(Path path) {
    try {
      Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(path));
      if (mode.retainAll(DIRECTORY)) {
        Files.setPosixFilePermissions(path, mode);
      }
    } catch (IOException | UnsupportedOperationException e) {
      // What worked before must go on working; callers check the result with isOpenToOthers.
    }
  }

  /** Tightens a file or a whole tree. Only {@code top} itself is followed if it is a link. */
  public static void tightenTree(Path top) {
    try {
      Files.walkFileTree(top.toRealPath(), new Tightening());
    } catch (IOException e) {
      // It does not exist, or it changed during the walk; the top is tightened first.
    }
  }

  /** Whether users other than the owner and the group have access; false if that is unknown. */
  public static boolean isOpenToOthers(Path path) {
    try {
      return !Collections.disjoint(Files.getPosixFilePermissions(path), OTHERS);
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> mode) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)}
        : new FileAttribute<?>[0];
  }

  private static final class Tightening extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      tighten(directory);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (attributes.isRegularFile()) {
        tighten(file);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
      return FileVisitResult.CONTINUE;
    }
  }
}
