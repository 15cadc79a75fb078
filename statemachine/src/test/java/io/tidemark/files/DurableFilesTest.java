package io.tidemark.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DurableFilesTest {

  @Test
  void deletionsDoNotFollowSymbolicLinks(@TempDir Path root) throws IOException {
    Path outside = Files.createDirectory(root.resolve("outside"));
    Path kept = Files.createFile(outside.resolve("kept"));
    Path tree = root.resolve("tree");
    Path link = Files.createDirectories(tree.resolve("inner")).resolve("link");

    DurableFiles.deleteTree(Files.createSymbolicLink(link, outside));
    DurableFiles.deleteContents(Files.createSymbolicLink(link, outside));
    DurableFiles.deleteContents(tree);

    assertEquals(List.of(outside, tree), DurableFiles.list(root));
    assertEquals(List.of(), DurableFiles.list(tree));
    assertEquals(List.of(kept), DurableFiles.list(outside));
  }
}
