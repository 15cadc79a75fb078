package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class CoreDumpsTest {

  @Test
  @EnabledOnOs(OS.LINUX)
  void noKindOfMemoryIsDumped() throws IOException {
    CoreDumps.omitMemory();

    assertEquals("00000000\n", Files.readString(Path.of("/proc/self/coredump_filter")));
  }
}
