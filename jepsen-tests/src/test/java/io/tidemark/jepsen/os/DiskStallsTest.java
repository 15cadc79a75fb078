package io.tidemark.jepsen.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.os.DiskStalls.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stalls of {@code dd}, which reads the file "from", and writes and fsyncs the file "to". */
final class DiskStallsTest {
  @TempDir Path scratch;
  private DiskStalls stalls;

  @BeforeEach
  void compile() throws IOException {
    assumeTrue(
        Machine.hasCompiler() && System.getProperty("os.name").equals("Linux"),
        "there is no C compiler here");
    stalls = new DiskStalls(scratch.resolve("control"));
    PreloadedLibrary.compile(stalls.library());
    Files.writeString(scratch.resolve("from"), "content");
  }

  private Process copy() throws IOException {
    ProcessBuilder builder = new ProcessBuilder("dd", "if=from", "of=to", "conv=fsync");
    builder.environment().putAll(stalls.variables());
    builder.environment().put("LD_PRELOAD", stalls.library().toString());
    return builder.directory(scratch.toFile()).start();
  }

  @Test
  void eachKindOfCallHangsUntilItIsHealed() throws Exception {
    for (Call call : Call.values()) {
      stalls.delay(Set.of(call), "*/@(from|to)", DiskStalls.HANG);
      Process copy = copy();
      try {
        assertTrue(Db.await(Db.PATIENCE, stalls::hasStruck));
        assertTrue(copy.isAlive());
        assertEquals(call == Call.FSYNC ? "content" : "", Files.readString(scratch.resolve("to")));
      } finally {
        stalls.heal();
      }
      assertEquals(0, copy.waitFor());
      assertEquals("content", Files.readString(scratch.resolve("to")));
    }
  }

  @Test
  void aDelayEndsByItselfAndAffectsOnlyItsCallsAndFiles() throws Exception {
    stalls.delay(Set.of(Call.READ), "*/from", Duration.ofMillis(10));
    assertEquals(0, copy().waitFor());
    assertTrue(stalls.hasStruck());
    stalls.delay(Set.of(Call.READ), "*/to", Duration.ofMillis(10));
    assertEquals(0, copy().waitFor());
    assertFalse(stalls.hasStruck());
  }
}
