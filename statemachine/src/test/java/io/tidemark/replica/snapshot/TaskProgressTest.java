package io.tidemark.replica.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TaskProgressTest {

  private final TaskProgress progress = new TaskProgress();

  @Test
  void eachTaskAndItsComputingCountAsProgress() {
    Set<Long> seen = new HashSet<>();
    progress.run(() -> {
      while (seen.size() < 2) {
        seen.add(progress.value());
      }
    });
    progress.run(() -> seen.add(progress.value()));
    assertEquals(3, seen.size());
    assertFalse(seen.contains(-1L));
    assertEquals(-1, progress.value());
  }
}
