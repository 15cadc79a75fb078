package io.tidemark.node.member;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Free local ports below the ephemeral range. */
public final class TestPorts {

  private static final AtomicInteger NEXT =
      new AtomicInteger(Integer.getInteger("tidemark.test.port", 22_000));

  private TestPorts() {}

  public static int next() {
    while (true) {
      int port = NEXT.getAndIncrement();
      try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return probe.getLocalPort();
      } catch (IOException taken) {
        // Try the next port.
      }
    }
  }
}
