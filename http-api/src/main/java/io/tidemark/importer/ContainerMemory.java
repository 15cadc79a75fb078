package io.tidemark.importer;

import io.tidemark.clock.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The memory of this process's cgroup, which a node shares with the commands in its container. At
 * the limit the kernel kills the largest process, so work on a file must stop before that.
 */
public final class ContainerMemory {

  /** For the kernel's own memory, and sudden growth from a collection or a compilation. */
  private static final long RESERVE_BYTES_MAX = 32 << 20;

  /** The reserve grows with the work, so that a small file passes even in a full container. */
  private static final long RESERVE_BYTES_PER_STEP = 4 << 10;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Path root;

  /**
   * One reading.
   *
   * @param usedBytes what the kernel can't reclaim, so not the page cache
   */
  public record Usage(long limitBytes, long usedBytes) {

    public long freeBytes() {
      return limitBytes - usedBytes;
    }
  }

  /** The container has too little memory left for a file. */
  public static final class FullException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private FullException(Usage usage) {
      super(
          "the container's memory limit of %d MiB is too small for this file"
              .formatted(usage.limitBytes() >> 20));
    }
  }

  ContainerMemory(Path root) {
    this.root = root;
  }

  public static ContainerMemory ofProcess() {
    return new ContainerMemory(Path.of("/"));
  }

  /**
   * Returns a check to run after each row of one file, on one thread. It throws a {@link
   * FullException} if the container is nearly full.
   */
  public Runnable guard() {
    return guard(System::nanoTime, System::gc);
  }

  Runnable guard(Ticker ticker, Runnable collect) {
    if (usage().isEmpty()) {
      return () -> {};
    }
    return new Runnable() {
      private long reserveBytes;
      private long readNanos = ticker.nanos();

      @Override
      public void run() {
        reserveBytes = Math.min(reserveBytes + RESERVE_BYTES_PER_STEP, RESERVE_BYTES_MAX);
        if (ticker.nanos() - readNanos >= PAUSE_NANOS) {
          require(reserveBytes, collect);
          readNanos = ticker.nanos();
        }
      }
    };
  }

  private void require(long freeBytes, Runnable collect) {
    if (usage().filter(usage -> usage.freeBytes() < freeBytes).isPresent()) {
      collect.run(); // The heap may shrink.
      Usage usage = usage().orElse(null);
      if (usage != null && usage.freeBytes() < freeBytes) {
        throw new FullException(usage);
      }
    }
  }

  /** Returns nothing if the cgroup has no limit, may swap, or can't be read. */
  public Optional<Usage> usage() {
    try {
      Map<String, Long> machine = numbers(root.resolve("proc/meminfo"));
      boolean hasSwap = machine.getOrDefault("SwapFree:", 0L) > 0;
      long machineBytes = machine.getOrDefault("MemTotal:", 0L) << 10;
      List<String> groups = Files.readAllLines(root.resolve("proc/self/cgroup"));
      Optional<Path> v1 = group(groups, ":memory:/", "sys/fs/cgroup/memory");
      Optional<Path> v2 = group(groups, "0::/", "sys/fs/cgroup");
      Optional<Usage> usage = Optional.empty();
      if (v1.isPresent()) {
        usage = ofVersion1(v1.get(), hasSwap);
      } else if (v2.isPresent()) {
        usage = ofVersion2(v2.get(), hasSwap);
      }
      return usage.filter(found -> found.limitBytes() < machineBytes);
    } catch (IOException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** A container may see its own group at the root of the mount, but still with its full path. */
  private Optional<Path> group(List<String> groups, String marker, String mount) {
    return groups.stream()
        .filter(line -> line.contains(marker))
        .findFirst()
        .map(line -> root.resolve(mount).resolve(line.split(marker, 2)[1]))
        .map(own -> Files.isDirectory(own) ? own : root.resolve(mount));
  }

  private static Optional<Usage> ofVersion1(Path group, boolean hasSwap) throws IOException {
    Map<String, Long> stat = numbers(group.resolve("memory.stat"));
    long limit = number(group.resolve("memory.limit_in_bytes"));
    return hasSwap && stat.getOrDefault("hierarchical_memsw_limit", Long.MAX_VALUE) > limit
        ? Optional.empty()
        : Optional.of(new Usage(limit, sum(stat, "total_rss", "total_shmem")));
  }

  private static Optional<Usage> ofVersion2(Path group, boolean hasSwap) throws IOException {
    if (hasSwap && number(group.resolve("memory.swap.max")) > 0) {
      return Optional.empty();
    }
    Map<String, Long> stat = numbers(group.resolve("memory.stat"));
    return Optional.of(new Usage(number(group.resolve("memory.max")), sum(stat, "anon", "shmem")));
  }

  private static long sum(Map<String, Long> stat, String first, String second) {
    return stat.getOrDefault(first, 0L) + stat.getOrDefault(second, 0L);
  }

  private static long number(Path file) throws IOException {
    String text = Files.readString(file).strip();
    return text.equals("max") ? Long.MAX_VALUE : Long.parseLong(text);
  }

  /** Reads lines that begin with a name and a number. */
  private static Map<String, Long> numbers(Path file) throws IOException {
    Map<String, Long> numbers = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] words = line.split(" ", 2);
      if (words.length == 2) {
        numbers.put(words[0], Long.parseLong(words[1].strip().split(" ", 2)[0]));
      }
    }
    return numbers;
  }
}
