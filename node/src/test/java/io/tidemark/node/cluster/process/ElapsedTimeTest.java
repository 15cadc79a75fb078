package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class ElapsedTimeTest {

  private final ElapsedTime time = ElapsedTime.ofMachine();

  @Test
  void neverGoesBack() {
    long last = time.nanos();
    for (int i = 0; i < 100_000; i++) {
      long now = time.nanos();
      assertTrue(now >= last, now + " after " + last);
      last = now;
    }
  }

  @Test
  void advancesNoFasterThanNanoTime() {
    long before = System.nanoTime();
    long from = time.nanos();
    Thread.onSpinWait();
    long to = time.nanos();
    long after = System.nanoTime();

    assertTrue(to - from <= after - before, (to - from) + " within " + (after - before));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void countsFromBootIncludingSuspend() throws IOException {
    long before = time.nanos();
    long uptime = uptimeNanos();
    long after = time.nanos();

    long resolution = 10_000_000; // The kernel reports hundredths of a second, rounded down.
    assertTrue(before - resolution <= uptime, uptime + " is before " + before);
    assertTrue(uptime <= after, uptime + " is after " + after);
    assertEquals(1, Long.signum(after));
  }

  private static long uptimeNanos() throws IOException {
    String first = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
    return new BigDecimal(first).movePointRight(9).longValueExact();
  }
}
