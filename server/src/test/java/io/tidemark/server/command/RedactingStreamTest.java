package io.tidemark.server.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RedactingStreamTest {

  @Test
  void aFlushForwardsAnUnfinishedLine() {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    PrintStream stream = RedactingStream.around(new PrintStream(written, false, UTF_8));

    stream.print("first\nContinue? ");
    stream.flush();

    assertEquals("first\nContinue? ", written.toString(UTF_8));
  }

  @Test
  void aFlushDoesNotWaitForAnotherThreadsStalledLine() {
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    OutputStream reader =
        new OutputStream() {
          @Override
          public void write(int b) {
            stalled.complete(null);
            resumed.join();
          }
        };
    PrintStream stream = RedactingStream.around(new PrintStream(reader, false, UTF_8));
    Thread.ofPlatform().daemon().start(() -> stream.print("line\n"));
    stalled.join();

    try {
      assertTimeoutPreemptively(Duration.ofSeconds(30), stream::flush);
    } finally {
      resumed.complete(null);
    }
  }
}
