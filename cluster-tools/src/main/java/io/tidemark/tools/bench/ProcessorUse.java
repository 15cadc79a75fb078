package io.tidemark.tools.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Measures the CPU usage of this process. */
final class ProcessorUse {
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final LongSupplier nanos;
  private final long startNanos;
  private final long startProcessorNanos;

  private ProcessorUse(LongSupplier nanos) {
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    this.startProcessorNanos = system.getProcessCpuTime();
  }

  static ProcessorUse start(LongSupplier nanos) {
    return new ProcessorUse(nanos);
  }

  /** Returns the fraction of all CPUs used since the start, from 0 to 1. */
  double share() {
    double elapsed = Math.max(1, nanos.getAsLong() - startNanos);
    return (system.getProcessCpuTime() - startProcessorNanos)
        / elapsed
        / system.getAvailableProcessors();
  }
}
