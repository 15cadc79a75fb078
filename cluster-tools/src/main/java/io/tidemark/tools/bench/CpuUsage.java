package io.tidemark.tools.bench;

import com.sun.management.OperatingSystemMXBean;
import io.tidemark.clock.Ticker;
import java.lang.management.ManagementFactory;

/** Measures the CPU usage of this process. */
final class CpuUsage {
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final Ticker ticker;
  private final long startNanos;
  private final long startProcessorNanos;

  private CpuUsage(Ticker ticker) {
    this.ticker = ticker;
    this.startNanos = ticker.nanos();
    this.startProcessorNanos = system.getProcessCpuTime();
  }

  static CpuUsage start(Ticker ticker) {
    return new CpuUsage(ticker);
  }

  /** Returns the fraction of all CPUs used since the start, from 0 to 1. */
  double share() {
    double elapsed = Math.max(1, ticker.nanos() - startNanos);
    return (system.getProcessCpuTime() - startProcessorNanos)
        / elapsed
        / system.getAvailableProcessors();
  }
}
