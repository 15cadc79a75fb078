package io.tidemark.tools;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Finds ranges of free loopback ports. They lie below the ephemeral range, so that no outgoing
 * connection takes one before the test does. {@code -Dtidemark.test.ports=N} sets the first port.
 */
public final class FreePorts {
  private static final int FIRST = Integer.getInteger("tidemark.test.ports", 24_000);
  private static final int SPAN = 4_000;
  private static final AtomicInteger NEXT =
      new AtomicInteger((int) (ProcessHandle.current().pid() % (SPAN / 2)));

  private FreePorts() {}

  /** Returns the first of {@code length} consecutive ports. */
  public static int row(int length) {
    for (int tried = 0; tried < SPAN; tried++) {
      int first = FIRST + NEXT.getAndAdd(length) % (SPAN - length);
      if (IntStream.range(first, first + length).allMatch(FreePorts::isFree)) {
        return first;
      }
    }
    throw new IllegalStateException(
        "no %d free ports in a row from %d on".formatted(length, FIRST));
  }

  /** Returns whether nothing listens on the port. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
