package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node needs no directory that is both writable and executable. */
@Tag("slow")
@UsesSharedCluster
@EnabledOnOs(OS.LINUX)
final class NativeLibrariesIT {

  @Test
  void theStoresLoadTheirLibrariesFromTheDistribution() throws IOException {
    Path shipped = Path.of(System.getProperty("tidemark.distribution"), "native").toRealPath();
    long pid = SharedCluster.get().awaitLeader().process().pid();
    List<String> mapped = Files.readAllLines(Path.of("/proc/%d/maps".formatted(pid)));
    for (String library : List.of("libjffi", "liblmdb", "librocksdb")) {
      assertTrue(
          mapped.stream().anyMatch(line -> line.contains(shipped + "/") && line.contains(library)),
          library + " is not loaded from " + shipped);
    }
  }
}
