package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PeerThreadsTest {

  @Test
  void tasksBeyondTheLimitRunAtOnceWithoutAPlatformThread() throws Exception {
    Executor threads = PeerThreads.create(2);
    CompletableFuture<Void> disk = new CompletableFuture<>();
    List<Boolean> virtual = new ArrayList<>();
    try {
      for (int i = 0; i < 4; i++) {
        CompletableFuture<Thread> running = new CompletableFuture<>();
        threads.execute(() -> {
          running.complete(Thread.currentThread());
          disk.join();
        });
        virtual.add(running.get(30, TimeUnit.SECONDS).isVirtual());
      }
    } finally {
      disk.complete(null);
    }

    assertEquals(List.of(false, false, true, true), virtual);
  }
}
