package io.tidemark.replica;

import static org.awaitility.Awaitility.await;

import io.tidemark.replica.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A directory fsync that can hang or fail. Votes and new log segments wait for it. */
final class StallingFsync implements DurableFiles.Fsync {

  private volatile CompletableFuture<Boolean> succeeds = CompletableFuture.completedFuture(true);

  @Override
  public void fsync(Path directory) throws IOException {
    if (!succeeds.join()) {
      throw new IOException("Input/output error");
    }
    DurableFiles.fsyncDirectory(directory);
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
