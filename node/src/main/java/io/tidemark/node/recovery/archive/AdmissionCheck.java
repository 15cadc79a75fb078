package io.tidemark.node.recovery.archive;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tests that a node can write the archive before it becomes a voter. A new node has no state to
 * recognize the archive by, so it must find a marker that the leader has just written.
 */
public final class AdmissionCheck {
  private static final long MARK_MILLIS_MAX = 5_000;
  private static final long RESPONSE_MILLIS_MAX = StandbyCheck.TEST_MILLIS_MAX + 2_000;
  private static final StoreProbe.Result SILENT =
      StoreProbe.Result.failed("the store does not respond");

  /** The node that is to become a voter. */
  public interface Candidate {
    /** Has it {@link AdmissionCheck#respond}. */
    CompletableFuture<StoreProbe.Result> probe(UUID marker, long timeoutMillis);
  }

  private AdmissionCheck() {}

  /**
   * Returns why the candidate can't write the archive. Blocks for a bounded time. Finds nothing if
   * the leader can't write either, so that a lost voter can be replaced during an outage.
   *
   * @throws java.util.concurrent.CompletionException if the candidate did not take the test
   */
  static Optional<String> run(NodeStore leaders, ProbeNames names, Candidate candidate) {
    CompletableFuture<UUID> marker = new CompletableFuture<>();
    try {
      if (start(() -> marker.complete(names.put(leaders.get())), MARK_MILLIS_MAX).join().error()
          != null) {
        return Optional.empty();
      }
      StoreProbe.Result result = candidate.probe(marker.join(), RESPONSE_MILLIS_MAX).join();
      if (result.error() != null && !result.equals(SILENT)) {
        // Even a healthy store fails a request now and then.
        result = candidate.probe(marker.join(), RESPONSE_MILLIS_MAX).join();
      }
      return Optional.ofNullable(result.error());
    } finally {
      var _ =
          marker.thenCompose(
              name -> start(() -> names.delete(leaders.unchecked(), name), MARK_MILLIS_MAX));
    }
  }

  /** Takes the test on the candidate. Never blocks, and completes normally in a bounded time. */
  public static CompletableFuture<StoreProbe.Result> respond(
      @Nullable ArchiveLocation location, UUID marker) {
    return start(
        () -> {
          try (NodeStore own = new NodeStore(location)) {
            ObjectStore store = own.unchecked();
            if (store.get(StoreProbe.keyOf(marker)).isEmpty()) {
              throw new IOException(location + " is not the storage that the leader writes to");
            }
            StoreProbe.list(store);
            ProbeNames names = new ProbeNames();
            names.delete(store, names.put(store));
          }
        },
        StandbyCheck.TEST_MILLIS_MAX);
  }

  private interface Step {
    void run() throws IOException;
  }

  private static CompletableFuture<StoreProbe.Result> start(Step step, long timeoutMillis) {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                step.run();
                return StoreProbe.Result.PASSED;
              } catch (IOException | RuntimeException e) {
                return StoreProbe.Result.failed(Causes.message(e));
              }
            },
            task -> Archiver.threads("probe").newThread(task).start())
        .completeOnTimeout(SILENT, timeoutMillis, MILLISECONDS);
  }
}
