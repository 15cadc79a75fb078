package io.tidemark.importer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.importer.ContainerMemory.FullException;
import io.tidemark.importer.ContainerMemory.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContainerMemoryTest {
  private static final long MIB = 1 << 20;

  @TempDir Path root;

  private void write(String file, Object text) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), text + "\n");
  }

  private void machine(long swapKibibytes) throws IOException {
    write("proc/meminfo", "MemTotal:    8000000 kB\nSwapFree:    %d kB".formatted(swapKibibytes));
  }

  private ContainerMemory version2(Object limit, long anonymous) throws IOException {
    machine(0);
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/memory.max", limit);
    write("sys/fs/cgroup/memory.stat", "anon %d\nfile 300000000\nshmem 5".formatted(anonymous));
    return new ContainerMemory(root);
  }

  private static void read(ContainerMemory memory, int rows) {
    read(memory, rows, () -> {});
  }

  private static void read(ContainerMemory memory, int rows, Runnable collect) {
    AtomicLong nanos = new AtomicLong();
    Runnable guard = memory.guard(nanos::get, collect);
    for (int row = 0; row < rows; row++) {
      nanos.addAndGet(100_000);
      guard.run();
    }
  }

  @Test
  void thePageCacheDoesNotCountAsUsed() throws IOException {
    assertEquals(Optional.of(new Usage(384 * MIB, 105)), version2(384 * MIB, 100).usage());
  }

  @Test
  void aVersion1GroupIsFoundAtItsPathOrAtTheRootOfTheMount() throws IOException {
    machine(0);
    write("proc/self/cgroup", "4:memory:/docker/a\n0::/");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", 1_000);
    write("sys/fs/cgroup/memory/memory.stat", "total_cache 900\ntotal_rss 70\ntotal_shmem 3");
    assertEquals(Optional.of(new Usage(1_000, 73)), new ContainerMemory(root).usage());

    write("sys/fs/cgroup/memory/docker/a/memory.limit_in_bytes", 500);
    write("sys/fs/cgroup/memory/docker/a/memory.stat", "total_rss 20");
    assertEquals(Optional.of(new Usage(500, 20)), new ContainerMemory(root).usage());
  }

  @Test
  void withoutALimitOrWithSwapThereIsNothingToGuard() throws IOException {
    assertEquals(Optional.empty(), new ContainerMemory(root).usage());
    assertEquals(Optional.empty(), version2("max", 100).usage());

    ContainerMemory memory = version2(384 * MIB, 100);
    machine(1_000_000);
    write("sys/fs/cgroup/memory.swap.max", 384 * MIB);
    assertEquals(Optional.empty(), memory.usage());
    write("sys/fs/cgroup/memory.swap.max", 0);
    assertEquals(Optional.of(new Usage(384 * MIB, 105)), memory.usage());
  }

  @Test
  void aFileIsNotStoppedIfACollectionFreesEnough() throws IOException {
    ContainerMemory memory = version2(384 * MIB, 375 * MIB);
    Runnable collect = () -> assertDoesNotThrow(() -> version2(384 * MIB, 300 * MIB));

    assertDoesNotThrow(() -> read(memory, 100_000, collect));
  }

  @Test
  void onlyALargeFileIsStoppedAndOnlyNearTheLimit() throws IOException {
    ContainerMemory roomy = version2(384 * MIB, 340 * MIB);
    assertDoesNotThrow(() -> read(roomy, 100_000));

    ContainerMemory full = version2(384 * MIB, 375 * MIB);
    assertDoesNotThrow(() -> read(full, 1_000));
    assertEquals(
        "the container's memory limit of 384 MiB is too small for this file",
        assertThrows(FullException.class, () -> read(full, 100_000)).getMessage());
  }
}
