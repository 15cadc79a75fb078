package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
final class HeapDumpsTest {
  private static final String DUMP = "HeapDumpOnOutOfMemoryError";
  private static final String PATH = "HeapDumpPath";

  private final HotSpotDiagnosticMXBean jvm =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  private final String dumpBefore = jvm.getVMOption(DUMP).getValue();
  private final String pathBefore = jvm.getVMOption(PATH).getValue();

  @AfterEach
  void restore() {
    jvm.setVMOption(DUMP, dumpBefore);
    jvm.setVMOption(PATH, pathBefore);
  }

  @Test
  void theImagesDumpIsTurnedOff() throws IOException {
    String option =
        Files.readAllLines(Path.of("../docker/conf/container-server.options")).stream()
            .filter(line -> line.startsWith("-XX:" + PATH))
            .findFirst()
            .orElseThrow();
    assertEquals("false", dumpsWith(option.substring(option.indexOf('=') + 1)));
  }

  @Test
  void aDumpToAnotherPathStaysOn() {
    assertEquals("true", dumpsWith("/dumps/heap.hprof"));
  }

  private String dumpsWith(String path) {
    jvm.setVMOption(DUMP, "true");
    jvm.setVMOption(PATH, path);
    HeapDumps.disableImageDefault();
    return jvm.getVMOption(DUMP).getValue();
  }
}
