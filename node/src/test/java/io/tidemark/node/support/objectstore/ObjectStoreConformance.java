package io.tidemark.node.support.objectstore;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every store must do. */
abstract class ObjectStoreConformance {
  static final String KEY = "segments/1";
  static final byte[] FIRST = {1, 2, 3};
  static final byte[] SECOND = {4, 5, 6};

  /** The size of a part in S3. */
  static final int PART_BYTES = 5 << 20;

  ObjectStore store;

  /** Returns a new client of this test's location. */
  abstract ObjectStore open() throws IOException;

  @BeforeEach
  void initialize() throws IOException {
    store = open();
    store.initialize();
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void onlyTheFirstPutCreatesAnObject() throws IOException {
    assertTrue(store.putIfAbsent(KEY, FIRST));
    assertFalse(store.putIfAbsent(KEY, FIRST));
    assertFalse(store.putIfAbsent(KEY, SECOND));
    assertArrayEquals(FIRST, store.get(KEY).orElseThrow());
  }

  @Test
  void initializingKeepsObjects() throws IOException {
    store.putIfAbsent(KEY, FIRST);
    store.initialize();
    assertEquals(List.of(KEY), keys("", 10));
  }

  @Test
  void concurrentPutsOfSeveralClientsHaveOneWinner() throws Exception {
    try (ObjectStore other = open();
        ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int round = 0; round < 10; round++) {
        String key = "segments/" + round;
        CyclicBarrier start = new CyclicBarrier(8);
        List<Callable<Boolean>> puts = new ArrayList<>();
        for (byte writer = 0; writer < start.getParties(); writer++) {
          ObjectStore client = writer % 2 == 0 ? store : other;
          byte[] bytes = {writer};
          puts.add(() -> {
            start.await();
            return client.putIfAbsent(key, bytes);
          });
        }
        List<Boolean> created = new ArrayList<>();
        for (Future<Boolean> put : threads.invokeAll(puts)) {
          created.add(put.get());
        }
        assertEquals(1, Collections.frequency(created, true));
        assertEquals(created.indexOf(true), store.get(key).orElseThrow()[0]);
      }
    }
  }

  @Test
  void aMissingObjectIsAbsent() throws IOException {
    assertTrue(store.get(KEY).isEmpty());
    assertThrows(NoSuchFileException.class, () -> store.download(KEY));
    assertEquals(List.of(), keys("", 10));
  }

  @Test
  void deletingIsRepeatableAndFreesTheKey() throws IOException {
    store.putIfAbsent(KEY, FIRST);
    store.delete(KEY);
    store.delete(KEY);
    assertEquals(List.of(), keys("", 10));
    assertTrue(store.putIfAbsent(KEY, SECOND));
  }

  @Test
  void aListingIsOrderedAndStaysInItsFolder() throws IOException {
    for (String key : List.of("segments/4", "bases/1", KEY, "segments2/1", "segments/2")) {
      store.putIfAbsent(key, FIRST);
    }
    assertEquals(List.of(KEY, "segments/2", "segments/4"), keys("", Integer.MAX_VALUE));
    assertEquals(List.of(KEY, "segments/2"), keys("", 2));
    assertEquals(List.of("segments/2"), keys(KEY, 1));
    assertEquals(List.of("segments/4"), keys("segments/3", 10));
    assertEquals(List.of(), keys("segments/4", 10));
  }

  @Test
  void aListingHasSizesAndTimes() throws IOException {
    store.putIfAbsent(KEY, FIRST);
    StoredObject object = store.list("segments/", "", 1).getFirst();
    assertEquals(FIRST.length, object.size());
    assertEquals(0, Duration.between(object.modified(), Instant.now()).toMinutes());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100_000, PART_BYTES, 2 * PART_BYTES + 1})
  void anUploadIsReadBackAndNeverReplaced(int size) throws IOException {
    byte[] bytes = new byte[size];
    new SplittableRandom(size).nextBytes(bytes);
    assertTrue(store.upload(KEY, size, out -> out.write(bytes)));
    assertFalse(store.upload(KEY, size, out -> out.write(new byte[size])));
    try (InputStream in = store.download(KEY)) {
      assertArrayEquals(bytes, in.readAllBytes());
    }
  }

  @Test
  void aFailedUploadLeavesNoObjectEvenIfItClosedTheStream() throws IOException {
    IOException failure = new IOException("the backup failed");
    ObjectStore.Content content =
        out -> {
          try (out) {
            out.write(new byte[PART_BYTES + 1]);
            assertEquals(List.of(), keys("", 10));
            throw failure;
          }
        };
    assertSame(
        failure, assertThrows(IOException.class, () -> store.upload(KEY, PART_BYTES + 1, content)));
    assertTrue(store.get(KEY).isEmpty());
  }

  /** The S3 client has 50 connections. */
  @Test
  void wholeAndPartialDownloadsReleaseTheirConnections() throws IOException {
    store.putIfAbsent(KEY, FIRST);
    for (int i = 0; i < 60; i++) {
      assertArrayEquals(FIRST, store.get(KEY).orElseThrow());
      try (InputStream in = store.download(KEY)) {
        assertEquals(FIRST[0], in.read());
      }
    }
  }

  List<String> keys(String after, int limit) throws IOException {
    return store.list("segments/", after, limit).stream().map(StoredObject::key).toList();
  }

  static void assertFails(String reason, Executable call) {
    String message = assertThrows(IOException.class, call).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
