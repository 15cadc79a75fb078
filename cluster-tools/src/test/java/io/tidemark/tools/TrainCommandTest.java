package io.tidemark.tools;

import io.tidemark.server.Umask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrainCommandTest {

  /** Runs in a JVM of its own, because the server command reconfigures logging. */
  static final class Training {
    public static void main(String[] args) throws IOException {
      Umask.set(0b000_010_010);
      TrainCommand.readServerCommand();
      Path cache = Files.createFile(Path.of(args[0]));
      System.out.println(PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)));
    }
  }

  /** Root creates the AOT cache in the image and the packages, and another user reads it. */
  @Test
  void theCacheDoesNotGetTheUmaskOfAServer(@TempDir Path folder) throws IOException {
    String cache = folder.resolve("tidemark.aot").toString();
    try (TestProcess training = TestProcess.start(folder, Map.of(), Training.class, cache)) {
      training.awaitSaid("rw-r--r--");
    }
  }
}
