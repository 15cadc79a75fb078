package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** Assertions on file permissions. */
public final class Modes {

  private Modes() {}

  /** Asserts that only the owner can access a file, or a directory and everything in it. */
  public static void assertPrivate(Path top) throws IOException {
    try (Stream<Path> tree = Files.walk(top)) {
      for (Path path : tree.toList()) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        assertTrue(mode.endsWith("------"), path + " is " + mode);
      }
    }
  }
}
