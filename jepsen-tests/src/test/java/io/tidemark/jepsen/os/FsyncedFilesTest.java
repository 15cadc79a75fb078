package io.tidemark.jepsen.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What survives a power failure of files that were fsynced with the {@code sync} command. */
final class FsyncedFilesTest {
  @TempDir private Path scratch = Path.of("");
  private Path files = Path.of("");

  @BeforeEach
  void make() throws IOException {
    assumeTrue(
        Machine.hasCompiler() && System.getProperty("os.name").equals("Linux"),
        "there is no C compiler here");
    files = Files.createDirectory(scratch.resolve("files"));
    PreloadedLibrary.compile(library());
  }

  private Path library() {
    return scratch.resolve("forced.so");
  }

  private FsyncedFiles fsynced() {
    return FsyncedFiles.of(library(), scratch.resolve("records"));
  }

  private void fsync(Path... which) {
    for (Path file : which) {
      Shell.Result result =
          Shell.tryRun(
              List.of(
                  "env",
                  "LD_PRELOAD=" + library(),
                  "FORCED_DIR=" + scratch.resolve("records"),
                  "sync",
                  file.toString()));
      assertEquals(0, result.exitCode(), result.output());
    }
  }

  @Test
  void contentRevertsToTheLastFsync() throws IOException {
    FsyncedFiles fsynced = fsynced();
    Path file = Files.writeString(files.resolve("a"), "forced");
    fsync(file, files);
    Files.writeString(file, "later");
    fsynced.cutPower(files);
    assertEquals("forced", Files.readString(file));
  }

  @Test
  void aNewFileIsLostUnlessItsDirectoryWasFsynced() throws IOException {
    FsyncedFiles fsynced = fsynced();
    fsync(files);
    Path file = Files.writeString(files.resolve("a"), "forced");
    fsync(file);
    fsynced.cutPower(files);
    assertFalse(Files.exists(file));
  }

  @Test
  void aRenameIsUndoneUnlessItWasFsynced() throws IOException {
    FsyncedFiles fsynced = fsynced();
    Path below = Files.createDirectory(files.resolve("below"));
    Path old = Files.writeString(below.resolve("old"), "content");
    fsync(old, below, files);
    Files.move(old, below.resolve("new"));
    fsynced.cutPower(files);
    assertEquals("content", Files.readString(old));
    assertFalse(Files.exists(below.resolve("new")));
  }

  @Test
  void aDanglingLinkIsSkippedWhenFilesAreAssumedDurable() throws IOException {
    FsyncedFiles fsynced = fsynced();
    Path file = Files.writeString(files.resolve("a"), "content");
    Path link = Files.createSymbolicLink(files.resolve("link"), files.resolve("deleted"));
    fsynced.assumeFsynced(files);
    fsynced.cutPower(files);
    assertEquals("content", Files.readString(file));
    assertFalse(Files.isSymbolicLink(link));
  }

  @Test
  void filesThatSurviveOnePowerFailureSurviveTheNext() throws IOException {
    FsyncedFiles fsynced = fsynced();
    Path file = Files.writeString(files.resolve("a"), "content");
    fsync(file, files);
    fsynced.cutPower(files);
    fsynced.cutPower(files);
    assertEquals("content", Files.readString(file));
  }
}
