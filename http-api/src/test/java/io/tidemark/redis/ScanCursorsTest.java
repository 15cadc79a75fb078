package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScanCursorsTest {
  private static final NamespaceName NAME = new NamespaceName("h");
  private static final NamespaceKey OURS = new NamespaceKey(TenantId.DEFAULT, NAME);
  private static final NamespaceKey THEIRS = new NamespaceKey(new TenantId("acme"), NAME);

  private final ScanCursors cursors = new ScanCursors();

  @Test
  void aLongScanCanRepeatItsLastPageAndEvictsNoOther() {
    long waiting = cursors.next(OURS, 0, "waiting");
    long used = 0;
    long next = 0;
    for (int page = 1; page <= 2 * ScanCursors.KEPT_MAX; page++) {
      used = next;
      next = cursors.next(OURS, used, "page " + page);
    }

    assertEquals(Optional.of("waiting"), cursors.token(OURS, waiting));
    assertEquals(Optional.of("page 19999"), cursors.token(OURS, used));
    assertEquals(Optional.of("page 20000"), cursors.token(OURS, next));
  }

  @Test
  void aTenantNeitherUsesNorEvictsTheCursorsOfAnother() {
    long ours = cursors.next(OURS, 0, "ours");
    long oldest = cursors.next(THEIRS, 0, "oldest");
    for (int i = 0; i < ScanCursors.KEPT_MAX; i++) {
      cursors.next(THEIRS, 0, "abandoned");
    }

    assertEquals(Optional.of("ours"), cursors.token(OURS, ours));
    assertThrows(ProblemException.class, () -> cursors.token(THEIRS, ours));
    assertThrows(ProblemException.class, () -> cursors.token(THEIRS, oldest));
  }
}
