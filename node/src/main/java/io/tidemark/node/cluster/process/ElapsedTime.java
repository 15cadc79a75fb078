package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A monotonic clock that keeps running while the machine is suspended. {@link System#nanoTime}
 * stops during suspend on Linux, so a virtual machine that was suspended for a day would keep using
 * holdings that expired long ago.
 *
 * <p>It never goes back, and wall clock steps don't affect it. It calls {@code clock_gettime(2)}
 * with {@code CLOCK_BOOTTIME} on Linux, and on macOS with {@code CLOCK_MONOTONIC}, which includes
 * sleep there. Thread-safe.
 */
public final class ElapsedTime implements Ticker {

  private static final int LINUX_CLOCK_BOOTTIME = 7;
  private static final int MACOS_CLOCK_MONOTONIC = 6;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** A constant, so that the JIT compiler inlines the call; null if the C library lacks it. */
  private static final @Nullable MethodHandle CLOCK_GETTIME = findClockGettime();

  private final int clock;

  private ElapsedTime(int clock) {
    this.clock = clock;
  }

  /**
   * Returns this machine's clock.
   *
   * @throws UnsupportedOperationException if the machine has no such clock
   */
  public static ElapsedTime ofMachine() {
    String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
    if (system.startsWith("linux")) {
      return of(LINUX_CLOCK_BOOTTIME);
    }
    if (system.startsWith("mac")) {
      return of(MACOS_CLOCK_MONOTONIC);
    }
    throw new UnsupportedOperationException(
        "no clock that counts sleep is known for %s; run on Linux or macOS".formatted(system));
  }

  private static ElapsedTime of(int clock) {
    ElapsedTime time = new ElapsedTime(clock);
    time.nanos();
    return time;
  }

  @SuppressWarnings("restricted") // The descriptor matches the C declaration of clock_gettime.
  private static @Nullable MethodHandle findClockGettime() {
    Linker linker = Linker.nativeLinker();
    FunctionDescriptor descriptor =
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
    return linker
        .defaultLookup()
        .find("clock_gettime")
        .map(address -> linker.downcallHandle(address, descriptor, Linker.Option.critical(true)))
        .orElse(null);
  }

  /** Returns the nanoseconds since an arbitrary time before this process started. */
  @Override
  public long nanos() {
    if (CLOCK_GETTIME == null) {
      throw new UnsupportedOperationException("the C library has no clocks");
    }
    long[] timespec = new long[2]; // Seconds and nanoseconds, 64 bits each wherever JDK 25 runs.
    int failed;
    try {
      failed = (int) CLOCK_GETTIME.invokeExact(clock, MemorySegment.ofArray(timespec));
    } catch (Throwable e) {
      throw new IllegalStateException("clock_gettime could not be called", e);
    }
    if (failed != 0) {
      throw new UnsupportedOperationException(
          "this machine's kernel has no clock %d (man 2 clock_gettime)".formatted(clock));
    }
    return timespec[0] * NANOS_PER_SECOND + timespec[1];
  }
}
