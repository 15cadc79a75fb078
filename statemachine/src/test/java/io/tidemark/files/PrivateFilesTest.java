package io.tidemark.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFilesTest {

  @TempDir Path root;

  @Test
  void aNewDirectoryIsPrivateAndAnExistingOneIsLeftAlone() throws IOException {
    assertEquals("rwx------", mode(PrivateFiles.createDirectory(root.resolve("a/b"))));

    Path shared = set(Files.createDirectory(root.resolve("shared")), "rwxr-xr-x");
    assertEquals("rwxr-xr-x", mode(PrivateFiles.createDirectory(shared)));
    assertTrue(PrivateFiles.isOpenToOthers(shared));
    assertFalse(PrivateFiles.isOpenToOthers(set(shared, "rwxrwx---")));

    Path link = Files.createSymbolicLink(root.resolve("link"), shared);
    assertEquals(link, PrivateFiles.createDirectory(link));
  }

  @Test
  void aReaderOfALeftoverFileDoesNotSeeTheNewContent() throws IOException {
    Path file = set(Files.createFile(root.resolve("part")), "rw-r--r--");
    try (InputStream reader = Files.newInputStream(file)) {
      Files.writeString(PrivateFiles.recreate(file), "secret");
      assertEquals(-1, reader.read());
    }
    assertEquals("rw-------", mode(file));
  }

  @Test
  void restrictingPermissionsOnATreeDoesNotFollowSymlinks() throws IOException {
    Path outside = set(Files.createFile(root.resolve("outside")), "rw-r--r--");
    Path tree = set(Files.createDirectory(root.resolve("tree")), "rwxr-xr-x");
    Path inside = set(Files.createFile(tree.resolve("inside")), "rw-rw-r--");
    Files.createSymbolicLink(tree.resolve("link"), outside);

    PrivateFiles.tightenTree(Files.createSymbolicLink(root.resolve("top"), tree));
    PrivateFiles.tightenTree(root.resolve("missing"));

    assertEquals("rwx------", mode(tree));
    assertEquals("rw-------", mode(inside));
    assertEquals("rw-r--r--", mode(outside));
  }

  private static Path set(Path path, String mode) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
