package io.tidemark.tools.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Measures the CPU usage of this process. */
final class CpuUsage {
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final LongSupplier nanos;
  private final long startNanos;
  private final long startProcessorNanos;

  private CpuUsage(LongSupplier nanos) {
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    this.startProcessorNanos = system.getProcessCpuTime();
  }

  static CpuUsage start(LongSupplier nanos) {
    return new CpuUsage(nanos);
  }

  /** Returns the fraction of all CPUs used since the start, from 0 to 1. */
  double share() {
    double elapsed = Math.max(1, nanos.getAsLong() - startNanos);
    return (system.getProcessCpuTime() - startProcessorNanos)
        / elapsed
        / system.getAvailableProcessors();
  }
}
