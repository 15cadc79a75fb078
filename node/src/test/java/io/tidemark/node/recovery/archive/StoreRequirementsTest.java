package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class StoreRequirementsTest {
  private final InMemoryStore store = new InMemoryStore();

  @Test
  void aListingMustHaveEveryNewObject() throws IOException {
    assertTrue(StoreRequirements.listsInOrder(store));
    store.before((operation, folder) -> {
      if (operation == Operation.LIST) {
        store.delete(store.keys(folder).getLast());
      }
    });
    assertFalse(StoreRequirements.listsInOrder(store));
    assertEquals(List.of(), store.keys(""));
  }

  @Test
  void aThrottledRacerHasLost() throws Exception {
    Set<String> written = ConcurrentHashMap.newKeySet();
    store.before((operation, key) -> {
      if (operation == Operation.PUT && !written.add(key)) {
        throw new IOException("429");
      }
    });
    UUID race = UUID.randomUUID();
    assertEquals(1, StoreProbe.race(store, race).wins());
    assertEquals(0, StoreProbe.race(store, race).wins());
  }
}
