package io.tidemark.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a node's memory out of the core dump that Linux may write when the JVM aborts. It would
 * contain the keys, and writing the mapped store would delay the restart.
 */
final class CoreDumps {
  /** See core(5). Unlike a limit of the size, it also applies to dumps that go to a program. */
  private static final Path FILTER = Path.of("/proc/self/coredump_filter");

  private CoreDumps() {}

  static void omitMemory() {
    try {
      Files.writeString(FILTER, "0", StandardOpenOption.WRITE);
    } catch (IOException _) {
      // This system has no such filter.
    }
  }
}
