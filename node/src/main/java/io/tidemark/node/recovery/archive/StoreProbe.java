package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tests what one node can do in its store. The methods block. */
public final class StoreProbe {
  private static final int RACERS = 4;

  /** A store may answer concurrent puts with a conflict, which means to try again. */
  private static final int ATTEMPTS_MAX = 3;

  /**
   * Serialized between nodes; fields may be added.
   *
   * @param wins how many of the node's puts claimed to have created the object
   * @param content what the node then read
   * @param error why the node can't use its store; null if it can
   */
  public record Result(int wins, String content, @Nullable String error) {
    static final Result PASSED = new Result(1, "", null);

    static Result failed(String error) {
      return new Result(0, "", error);
    }
  }

  private StoreProbe() {}

  /** Checks that the store holds the cluster's archive and accepts a write in time. */
  static Result check(
      ObjectStore store, ProbeNames names, ArchiveRecord record, LongSupplier millis)
      throws IOException {
    Tail.require(store, record, 0);
    // A hand-over can't wait for a throttled delete.
    return write(store, names, millis, task -> Archiver.threads("probe").newThread(task).start());
  }

  /**
   * Like {@link #check}, but cheap enough to repeat: it avoids listing the segments, of which a
   * directory can hold millions. A slow write fails only in {@code sync}.
   */
  static Result checkRoutinely(
      ObjectStore store, ProbeNames names, ArchiveRecord record, LongSupplier millis)
      throws IOException {
    list(store);
    if (!Tail.hasRecordedSegment(store, record)) {
      Tail.require(store, record, 0);
    }
    Result timed = write(store, names, millis, Runnable::run);
    return record.isGated() ? timed : Result.PASSED;
  }

  /** Listing is a permission of its own, which a new leader needs. */
  static void list(ObjectStore store) throws IOException {
    store.list(ArchiveKeys.PROBES, "", 1);
  }

  /** Creates and deletes an object. The result is a failure if the put was slow. */
  private static Result write(
      ObjectStore store, ProbeNames names, LongSupplier millis, Executor cleanup)
      throws IOException {
    long began = millis.getAsLong();
    UUID name = names.put(store);
    boolean slow = millis.getAsLong() - began > ReplyGate.BEHIND_MILLIS;
    cleanup.execute(() -> names.delete(store, name));
    return slow ? Result.failed(ReplyGate.SLOW) : Result.PASSED;
  }

  /**
   * Puts different bytes under one key from several threads, while the other voters do the same.
   */
  static Result race(ObjectStore store, UUID race) throws IOException, InterruptedException {
    store.initialize();
    String key = keyOf(race);
    Callable<Boolean> racer = () -> compete(store, key);
    int wins = 0;
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory())) {
      for (Future<Boolean> created : threads.invokeAll(Collections.nCopies(RACERS, racer))) {
        wins += created.get() ? 1 : 0;
      }
    } catch (ExecutionException e) {
      throw new IOException(Causes.message(e), e);
    }
    byte[] content =
        store
            .get(key)
            .orElseThrow(() -> new IOException("an object is missing right after its put"));
    return new Result(wins, new String(content, StandardCharsets.UTF_8), null);
  }

  /** A store may throttle the losers of a race. A node that can write another key has only lost. */
  private static boolean compete(ObjectStore store, String key) throws IOException {
    try {
      return put(store, key);
    } catch (IOException _) {
      String own = keyOf(UUID.randomUUID());
      put(store, own);
      StoreRequirements.delete(store, own);
      return false;
    }
  }

  static String keyOf(UUID name) {
    return ArchiveKeys.probe(name.toString());
  }

  static boolean put(ObjectStore store, String key) throws IOException {
    byte[] content = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
    for (int attempt = 1; ; attempt++) {
      try {
        return store.putIfAbsent(key, content);
      } catch (IOException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }
}
