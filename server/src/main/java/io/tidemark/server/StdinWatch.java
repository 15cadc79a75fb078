package io.tidemark.server;

import java.io.IOException;
import java.io.InputStream;

/**
 * Stops this process when its standard input closes. A child therefore exits with the parent that
 * holds the pipe, even if the parent is killed by SIGKILL.
 */
final class StdinWatch {
  private StdinWatch() {}

  /**
   * Starts watching.
   *
   * @param onEnd called once, on a dedicated thread
   */
  static void start(InputStream stdin, Runnable onEnd) {
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-stdin-watch")
        .start(() -> {
          awaitEnd(stdin);
          onEnd.run();
        });
  }

  private static void awaitEnd(InputStream stdin) {
    byte[] ignored = new byte[64];
    try {
      while (stdin.read(ignored) >= 0) {
        // Discard input; only EOF matters.
      }
    } catch (IOException e) {
      // Treat a read error as EOF.
    }
  }
}
