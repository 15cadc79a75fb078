package io.tidemark.tools.demo;

import java.time.Duration;

/**
 * Notices that the process that started this one has ended, in whatever way. The system then gives
 * this process another parent.
 */
final class ParentWatch {
  /** Set by the launcher, because the parent may have ended before the JVM is up. */
  private static final String PARENT_PROPERTY = "tidemark.parent";

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private ParentWatch() {}

  /**
   * Starts watching.
   *
   * @param onEnd called once, on a dedicated thread
   */
  static void start(Runnable onEnd) {
    long original = Long.getLong(PARENT_PROPERTY, parent());
    Thread.ofPlatform()
        .daemon()
        .name("tidemark-parent-watch")
        .start(() -> {
          try {
            while (parent() == original) {
              Thread.sleep(INTERVAL);
            }
            onEnd.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** Returns 0, as the shell does, if the parent is outside this container. */
  private static long parent() {
    return ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L);
  }
}
