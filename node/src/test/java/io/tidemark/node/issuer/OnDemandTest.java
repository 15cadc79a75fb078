package io.tidemark.node.issuer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class OnDemandTest {
  private static final TenantId A = new TenantId("a");
  private static final TenantRecord ROW = TenantRecord.BEGINNING;

  private final OnDemand<TenantId, TenantRecord> rows = new OnDemand<>(TenantRecord.TABLE, 3);

  private void store(String name, @Nullable TenantRecord value) {
    rows.store(List.of(IssuerPoll.Row.of(TenantRecord.TABLE, new TenantId(name), value)));
  }

  @Test
  void aRowIsMissingUntilAVoterReportsItAbsent() {
    assertNull(rows.get(A));
    assertFalse(rows.isAbsent(A));
    assertEquals(List.of(A), rows.missing().toList());

    store("a", null);
    assertNull(rows.get(A));
    assertTrue(rows.isAbsent(A));
    assertEquals(List.of(), rows.missing().toList());
  }

  @Test
  void aChangeReplacesOnlyARowThatIsLoaded() {
    IssuerPoll.Row change = IssuerPoll.Row.of(TenantRecord.TABLE, A, ROW);
    rows.update(change);
    assertEquals(0, rows.loaded().count());

    store("a", null);
    rows.update(change);
    assertEquals(ROW, rows.get(A));
  }

  @Test
  void madeUpNamesDoNotEvictRowsThatExist() {
    store("a", ROW);
    for (int i = 0; i < 20; i++) {
      store("absent" + i, null);
    }

    assertEquals(ROW, rows.get(A));
    assertTrue(rows.loaded().count() <= 4);
  }

  @Test
  void loadedAndMissingRowsAreBounded() {
    for (int i = 0; i < 2 * IssuerPoll.MISSING_MAX; i++) {
      store("present" + i, ROW);
      assertNull(rows.get(new TenantId("wanted" + i)));
    }

    assertTrue(rows.loaded().count() <= 4);
    assertEquals(IssuerPoll.MISSING_MAX, rows.missing().count());
  }

  @Test
  void aFullCacheKeepsMostOfItsRows() {
    OnDemand<TenantId, TenantRecord> many = new OnDemand<>(TenantRecord.TABLE, 80);
    for (int i = 0; i < 82; i++) {
      many.store(List.of(IssuerPoll.Row.of(TenantRecord.TABLE, new TenantId("t" + i), ROW)));
    }
    assertEquals(71, many.loaded().count());
  }
}
