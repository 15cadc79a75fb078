package io.tidemark.server;

import java.io.PrintStream;
import java.io.Writer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes a command's own messages, such as why a node refuses to start, but waits only briefly for
 * a stalled reader. Text is dropped while an earlier write still waits. Thread-safe.
 */
final class TimedWriter extends Writer {
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  private final PrintStream out;
  private final StringBuilder unwritten = new StringBuilder();
  private @Nullable Thread writing;

  TimedWriter(PrintStream out) {
    this.out = out;
  }

  @Override
  public synchronized void write(char[] characters, int offset, int length) {
    unwritten.append(characters, offset, length);
  }

  @Override
  public synchronized void flush() {
    String text = unwritten.toString();
    unwritten.setLength(0);
    if (text.isEmpty() || (writing != null && writing.isAlive())) {
      return;
    }
    Thread thread = Thread.ofPlatform().daemon().name("tidemark-message").start(() -> print(text));
    writing = thread;
    try {
      var _ = thread.join(WAIT_MAX);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(String text) {
    out.print(text);
    out.flush();
  }

  @Override
  public void close() {
    flush();
  }
}
