package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.VMOption.Origin;
import io.tidemark.importer.ContainerMemory.Usage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeapReleaseTest {
  private long usedMib;
  private long heapMib = 16;
  private int collections;

  private final HeapRelease release =
      new HeapRelease(
          () -> Optional.of(new Usage(768 << 20, usedMib << 20)),
          () -> heapMib << 20,
          () -> collections++);

  private int collectionsAfter(long used, long heap) {
    usedMib = used;
    heapMib = heap;
    release.poll();
    return collections;
  }

  @Test
  void aLargeHeapIsCollectedOnlyOnceTheContainerFillsUp() {
    assertEquals(0, collectionsAfter(570, 384));
    assertEquals(1, collectionsAfter(650, 384));
  }

  @Test
  void aHeapThatStaysLargeIsNotCollectedAgainUntilItGrows() {
    assertEquals(1, collectionsAfter(700, 300));
    assertEquals(1, collectionsAfter(740, 310));
    assertEquals(2, collectionsAfter(740, 340));
  }

  @Test
  void theFreeRatiosAreLoweredUnlessTheOperatorHasSetOne() {
    assertEquals(
        Map.of("MinHeapFreeRatio", "20", "MaxHeapFreeRatio", "40"), changesIfSet("MaxHeapSize"));
    assertEquals(Map.of(), changesIfSet("MinHeapFreeRatio"));
    assertEquals(Map.of(), changesIfSet("MaxHeapFreeRatio"));
  }

  private static Map<String, String> changesIfSet(String option) {
    Map<String, String> changes = new HashMap<>();
    HeapRelease.keepLittleHeapFree(
        name -> name.equals(option) ? Origin.VM_CREATION : Origin.DEFAULT, changes::put);
    return changes;
  }
}
