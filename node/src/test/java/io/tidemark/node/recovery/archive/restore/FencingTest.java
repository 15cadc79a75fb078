package io.tidemark.node.recovery.archive.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.node.support.objectstore.InMemoryStore.Operation;
import io.tidemark.snapshot.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restore demands of the store before it relies on a fence. */
final class FencingTest {
  private final InMemoryStore store;
  private final ArchiveRestore restore;
  private final Path file;

  FencingTest(@TempDir Path directory) throws IOException {
    TestArchive archive = new TestArchive(directory);
    archive.writeBase();
    archive.grow();
    store = archive.store;
    restore = new ArchiveRestore(store, MasterKeys.NONE, Progress.NONE, archive);
    file = directory.resolve("restored");
  }

  @Test
  void aStoreThatOverwritesIsLeftUnchanged() {
    List<String> before = store.keys("");
    store.ignoreConditions();
    assertRefused();
    assertEquals(before, store.keys(""));
  }

  @Test
  void aFenceThatCanBeOverwrittenIsRefusedAlsoOnARetry() {
    store.before((operation, key) -> {
      if (operation == Operation.PUT && key.startsWith(ArchiveKeys.SEGMENTS)) {
        store.delete(key);
      }
    });
    assertRefused();
    assertRefused();
  }

  @Test
  void aRestoreNeedsNoPermissionToDelete() throws IOException {
    store.before((operation, _) -> {
      if (operation == Operation.DELETE) {
        throw new IOException("denied");
      }
    });
    assertEquals(2, restore.restore(file, Set.of()).fence());
  }

  private void assertRefused() {
    assertThrows(RestoreRefusedException.class, () -> restore.restore(file, Set.of()));
    assertFalse(Files.exists(file));
  }
}
