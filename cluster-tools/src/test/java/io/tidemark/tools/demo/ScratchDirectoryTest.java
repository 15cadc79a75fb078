package io.tidemark.tools.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SingleNodeDemoIT covers the directories of other processes that still run. */
final class ScratchDirectoryTest {
  @TempDir private Path parent;

  @Test
  void closingLeavesNothing() throws IOException {
    try (ScratchDirectory scratch = ScratchDirectory.create(parent)) {
      Files.writeString(Files.createDirectory(scratch.path().resolve("n1")).resolve("log"), "x");
    }

    try (Stream<Path> left = Files.list(parent)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void onlyAbandonedDirectoriesAreDeleted() throws IOException {
    Path abandoned = filled("tidemark-scratch-1", true);
    Path withoutLock = filled("tidemark-scratch-2", false);
    Path linked = filled("kept", true);
    Files.createSymbolicLink(parent.resolve("tidemark-scratch-3"), linked);
    Files.createSymbolicLink(abandoned.resolve("demo/link"), linked);

    ScratchDirectory.create(parent).close();

    assertFalse(Files.exists(abandoned));
    assertTrue(Files.exists(withoutLock.resolve("demo/file")));
    assertTrue(Files.exists(linked.resolve("demo/file")));
  }

  private Path filled(String name, boolean withLock) throws IOException {
    Path root = parent.resolve(name);
    Files.createFile(Files.createDirectories(root.resolve("demo")).resolve("file"));
    if (withLock) {
      Files.createFile(root.resolve("in-use.lock"));
    }
    return root;
  }
}
