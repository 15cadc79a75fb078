package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** An fsync that can be slow, hang or fail. Votes and new log segments wait for it. */
final class StallingFsync implements DurableFiles.Fsync {

  private volatile CompletableFuture<Boolean> succeeds = CompletableFuture.completedFuture(true);

  private volatile Duration delay = Duration.ZERO;

  @Override
  public void fsync(Path directory) throws IOException {
    try {
      Thread.sleep(delay);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!succeeds.join()) {
      throw new IOException("Input/output error");
    }
    DurableFiles.fsyncDirectory(directory);
  }

  void delayBy(Duration duration) {
    delay = duration;
  }

  void stall() {
    succeeds = new CompletableFuture<>();
  }

  void awaitCaller() {
    await().atMost(TestCluster.PATIENCE).until(() -> succeeds.getNumberOfDependents() > 0);
  }

  void resume() {
    succeeds.complete(true);
  }

  void fail() {
    succeeds = CompletableFuture.completedFuture(false);
  }
}
