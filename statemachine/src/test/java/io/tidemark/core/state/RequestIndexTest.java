package io.tidemark.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RequestIndexTest {

  private static final long SEED = 20_261_222;
  private static final long FIRST = 1_800_086_400_000L;
  private static final TenantId ACME = new TenantId("acme");

  private final Random random = new Random(SEED);
  private final RequestIndex index = new RequestIndex();
  private final Map<Long, IdempotencyBatch> batches = new TreeMap<>();

  /** Picks from a small set, so that many keys share a slot and some share a hash. */
  private IdempotencyRecordKey request() {
    String hash = "abc%05x%07x0".formatted(random.nextInt(4), random.nextInt(300));
    return new IdempotencyRecordKey(
        random.nextInt(3) == 0 ? ACME : TenantId.DEFAULT,
        new RequestHash(hash + "%024x".formatted(random.nextInt(2))));
  }

  private void put(long end) {
    List<IdempotencyBatch.Item> items = new ArrayList<>();
    for (int i = random.nextInt(40); i >= 0; i--) {
      items.add(
          new IdempotencyBatch.Item(
              request(), RequestHash.LOWEST, new IncarnationOutcome.ClockReported()));
    }
    IdempotencyBatch batch = new IdempotencyBatch(1, items);
    index.changed(end, batches.put(end, batch), batch);
  }

  private void check(IdempotencyRecordKey request) {
    List<Long> found = new ArrayList<>();
    index.find(request, found::add);
    List<Long> holding =
        batches.entrySet().stream()
            .filter(row -> row.getValue().find(request, 0) != null)
            .map(Map.Entry::getKey)
            .toList();
    assertTrue(found.containsAll(holding), () -> "%s of %s".formatted(found, holding));
    assertTrue(batches.keySet().containsAll(found));
  }

  private long sizeOf(TenantId tenant) {
    return batches.values().stream()
        .flatMap(batch -> batch.items().stream())
        .filter(item -> item.key().tenant().equals(tenant))
        .count();
  }

  @Test
  void everyRequestIsFoundWhileOthersAreAddedAndRemoved() {
    for (int i = 0; i < 3_000; i++) {
      if (random.nextInt(2_000) < batches.size() * 10) {
        long first = batches.keySet().iterator().next();
        index.changed(first, batches.remove(first), null);
      }
      put(FIRST + 700L * i - random.nextInt(2) * 700L);
      check(request());
    }
    assertTrue(index.lowest() <= batches.keySet().iterator().next());
    assertEquals(sizeOf(ACME), index.sizeOf(ACME));
    assertEquals(sizeOf(ACME) + sizeOf(TenantId.DEFAULT), index.size());
  }

  @Test
  void aRequestThatWasNeverAddedIsNotFound() {
    IdempotencyBatch.Item item =
        new IdempotencyBatch.Item(
            request(), RequestHash.LOWEST, new IncarnationOutcome.ClockReported());
    index.changed(FIRST, null, new IdempotencyBatch(1, List.of(item)));
    List<Long> found = new ArrayList<>();
    index.find(new IdempotencyRecordKey(ACME, RequestHash.of(List.of("another"))), found::add);
    assertEquals(List.of(), found);
    assertFalse(index.size() > 1);
  }
}
