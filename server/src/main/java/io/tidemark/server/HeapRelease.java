package io.tidemark.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import io.tidemark.importer.ContainerMemory;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Returns unused heap to the kernel when the container is filling up, such as for a command that
 * runs in it. The Serial collector otherwise lets garbage fill the largest heap, and keeps it.
 */
final class HeapRelease {
  private static final long POLL_MILLIS = 200;

  /** The container is filling up once less than this fraction of it is free. */
  private static final int FREE_ONE_IN = 5;

  /** A collection pauses the node, so the heap must have grown by this since the last one. */
  private static final long GROWTH_BYTES_MIN = 32 << 20;

  private static final String FREE_PERCENT_MIN_OPTION = "MinHeapFreeRatio";
  private static final String FREE_PERCENT_MAX_OPTION = "MaxHeapFreeRatio";

  private final Supplier<Optional<ContainerMemory.Usage>> container;
  private final LongSupplier heapBytes;
  private final Runnable collect;
  private long smallestBytes;

  HeapRelease(
      Supplier<Optional<ContainerMemory.Usage>> container,
      LongSupplier heapBytes,
      Runnable collect) {
    this.container = container;
    this.heapBytes = heapBytes;
    this.collect = collect;
  }

  /** Starts to watch the container, if it has a limit. */
  static void start(ContainerMemory memory) {
    if (memory.usage().isPresent()) {
      HeapRelease release =
          new HeapRelease(memory::usage, Runtime.getRuntime()::totalMemory, System::gc);
      ScheduledExecutorService timer =
          Executors.newSingleThreadScheduledExecutor(
              Thread.ofPlatform().daemon().name("tidemark-memory").factory());
      timer.execute(() -> {
        HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        keepLittleHeapFree(name -> jvm.getVMOption(name).getOrigin(), jvm::setVMOption);
      });
      var _ =
          timer.scheduleWithFixedDelay(
              release::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Makes a collection return more heap, unless the operator has set one of the two ratios. As JVM
   * options, ours could contradict that one, and the JVM would not start.
   */
  static void keepLittleHeapFree(
      Function<String, VMOption.Origin> origin, BiConsumer<String, String> set) {
    if (Stream.of(FREE_PERCENT_MIN_OPTION, FREE_PERCENT_MAX_OPTION)
        .allMatch(name -> origin.apply(name) == VMOption.Origin.DEFAULT)) {
      set.accept(FREE_PERCENT_MIN_OPTION, "20");
      set.accept(FREE_PERCENT_MAX_OPTION, "40");
    }
  }

  void poll() {
    long bytes = heapBytes.getAsLong();
    smallestBytes = Math.min(smallestBytes, bytes);
    if (bytes - smallestBytes >= GROWTH_BYTES_MIN
        && container
            .get()
            .filter(usage -> usage.freeBytes() < usage.limitBytes() / FREE_ONE_IN)
            .isPresent()) {
      collect.run();
      smallestBytes = heapBytes.getAsLong();
    }
  }
}
