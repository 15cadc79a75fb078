package io.tidemark.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** Keeps heap dumps, which contain the keys, out of the volume that holds the encrypted data. */
final class HeapDumps {
  /** Set by {@code docker/conf/container-server.options}. */
  private static final String IMAGE_PATH = "/var/lib/tidemark/heap.hprof";

  private HeapDumps() {}

  /** Turns the container image's dump off, unless the operator has chosen another path. */
  static void disableImageDefault() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    if (jvm.getVMOption("HeapDumpPath").getValue().equals(IMAGE_PATH)) {
      jvm.setVMOption("HeapDumpOnOutOfMemoryError", "false");
    }
  }
}
