package io.tidemark.replica.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.encoding.Schema;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.store.LmdbStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveStoreTest {

  @TempDir Path home;
  private final List<Store> opened = new ArrayList<>();
  private LiveStore live;

  /** Closing a store blocks until this latch is released. */
  private volatile CountDownLatch closing = new CountDownLatch(0);

  /** A store that is slow to close. */
  private final class SlowlyClosed implements Store {

    private final Store store;

    SlowlyClosed(Store store) {
      this.store = store;
    }

    @Override
    public <R> R read(Function<? super View, R> query) {
      return store.read(query);
    }

    @Override
    public <R> R write(Function<? super Tables, R> change) {
      return store.write(change);
    }

    @Override
    public void close() {
      await(closing);
      store.close();
    }
  }

  @BeforeEach
  void start() throws IOException {
    live =
        new LiveStore(
            home.resolve("live"),
            directory -> {
              Store store =
                  new SlowlyClosed(LmdbStore.openEmpty(directory, 1 << 20, Schema.CURRENT));
              opened.add(store);
              return store;
            });
    live.clear();
  }

  @AfterEach
  void stop() {
    live.close();
  }

  @Test
  void nothingCanBeReadBeforeTheFirstStoreAndAfterTheClose() throws IOException {
    assertThrows(IllegalStateException.class, () -> live.read(View::cluster));
    live.replace(store -> begin(store, "a"));
    assertEquals("a", clusterId());
    live.close();
    assertThrows(IllegalStateException.class, () -> live.read(View::cluster));
  }

  @Test
  void aReaderKeepsItsStoreDuringASwapAndDoesNotWaitForItToClose() throws Exception {
    live.replace(store -> begin(store, "a"));
    CountDownLatch reading = new CountDownLatch(1);
    CountDownLatch replaced = new CountDownLatch(1);
    FutureTask<String> reader =
        new FutureTask<>(() ->
            live.read(view -> {
              reading.countDown();
              await(replaced);
              return view.cluster().clusterId();
            }));
    Thread.ofPlatform().start(reader);
    await(reading);
    live.replace(store -> begin(store, "b"));
    assertEquals("b", clusterId());
    closing = new CountDownLatch(1);
    replaced.countDown();
    assertEquals("a", reader.get(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    assertEquals(2, DurableFiles.list(home.resolve("live")).size());
    closing.countDown();
    Awaitility.await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> DurableFiles.list(home.resolve("live")).size() == 1);
    assertThrows(
        IllegalStateException.class, () -> opened.getFirst().read(View::cluster), "still open");
  }

  @Test
  void aStoreThatFailsToLoadIsNotSwappedIn() throws IOException {
    live.replace(store -> begin(store, "a"));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            live.replace(store -> {
              throw new IllegalArgumentException("broken");
            }));
    assertEquals("a", clusterId());
    assertThrows(IllegalStateException.class, () -> opened.getLast().read(View::cluster));
  }

  @Test
  void leftoversOfAnEarlierProcessAreDeleted() throws IOException {
    Path left = home.resolve("live/1/data.mdb");
    live.replace(store -> begin(store, "a"));
    assertTrue(Files.exists(left));
    LiveStore next =
        new LiveStore(
            home.resolve("live"),
            directory -> LmdbStore.openEmpty(directory, 1 << 20, Schema.CURRENT));
    next.clear();
    assertEquals(List.of(), DurableFiles.list(home.resolve("live")));
  }

  private String clusterId() {
    return live.read(view -> view.cluster().clusterId());
  }

  private static void begin(Store store, String clusterId) {
    store.writeOnly(tables -> ReplicatedState.begin(tables, clusterId));
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
