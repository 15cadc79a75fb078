package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.node.support.objectstore.InMemoryStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class AdmissionCheckTest {
  private final InMemoryStore store = new InMemoryStore();
  private final NodeStore leaders = new NodeStore(store);

  @Test
  void aCandidateMustWriteToTheStorageOfTheLeader() {
    InMemoryStore client = store.newClient();
    assertEquals("", faultAt(client));
    assertTrue(faultAt(null).contains("no archive location"));
    assertTrue(faultAt(new InMemoryStore()).contains("is not the storage"));
    client.before((operation, _) -> {
      if (operation == InMemoryStore.Operation.PUT) {
        throw new IOException("read-only");
      }
    });
    assertEquals("read-only", faultAt(client));
    Awaitility.await().until(() -> store.keys(ArchiveKeys.PROBES).isEmpty());
  }

  @Test
  void anUnreachableCandidateHasNotPassed() {
    AdmissionCheck.Candidate unreachable =
        (_, _) -> CompletableFuture.failedFuture(new IOException());
    assertThrows(
        CompletionException.class,
        () -> AdmissionCheck.run(leaders, new ProbeNames(), unreachable));
  }

  @Test
  void neitherOneFailureNorAFailedDeleteKeepsANodeOut() {
    InMemoryStore client = store.newClient();
    AtomicBoolean first = new AtomicBoolean(true);
    client.before((operation, _) -> {
      if (first.getAndSet(false) || operation == InMemoryStore.Operation.DELETE) {
        throw new IOException("slow down");
      }
    });
    assertEquals("", faultAt(client));
  }

  @Test
  void anOutageKeepsNoNodeOut() {
    store.goDown();
    assertEquals("", faultAt(store));
  }

  private String faultAt(@Nullable ArchiveLocation location) {
    return AdmissionCheck.run(
            leaders, new ProbeNames(), (marker, _) -> AdmissionCheck.respond(location, marker))
        .orElse("");
  }
}
