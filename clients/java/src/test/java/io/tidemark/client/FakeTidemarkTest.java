package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class FakeTidemarkTest {
  private final FakeTidemark fake = new FakeTidemark();
  private final TidemarkClient client = fake.client();
  private final Documents invoices = client.documents("invoices");

  private static String code(Runnable call) {
    return assertThrows(TidemarkException.class, call::run).code();
  }

  @Test
  void namespacesCountAndKeysReplay() {
    IdRequest keyed = IdRequest.of("orders").count(2).once();

    assertEquals(List.of("1", "2"), client.generate(keyed));
    assertEquals(List.of("1", "2"), fake.client().generate(keyed));
    assertEquals("idempotency_key_reused", code(() -> client.generate(keyed.count(3))));
    assertEquals("3", client.orderedIds("orders").next());
    assertEquals(7, UUID.fromString(client.ids("default").next()).version());
    assertEquals("unsupported", code(() -> client.decode("1")));
  }

  @Test
  void aNamespaceIsDeclaredBeforeItsFirstId() {
    assertEquals("series_invalid", code(() -> client.series("chat").next("a")));
    assertEquals("1", fake.withUnprintedSeries("chat").client().series("chat").next("a"));
    assertThrows(IllegalStateException.class, () -> fake.withTimestamps("chat"));
  }

  @Test
  void timestampsAreOrderedIds() {
    OrderedIds clock = fake.withTimestamps("clock").client().orderedIds("clock");
    assertTrue(Long.parseLong(clock.next()) < Long.parseLong(clock.next()));
    assertEquals("not_ordered", code(() -> client.orderedIds("default").next()));
  }

  @Test
  void aCancelledCorrectionIsMarkedAtItsOriginal() {
    client.generateFor("invoices", "sale");
    client.generate(IdRequest.of("invoices").ref("refund").corrects(null, "1").series(null));
    invoices.cancel("refund", "");

    assertEquals(List.of("2"), invoices.find("sale").orElseThrow().cancelledCorrections());
  }

  @Test
  void anUnknownPageTokenIsRefused() {
    assertEquals("page_token_invalid", code(() -> invoices.page(DocumentFilter.all(), "x")));
  }

  @Test
  void documentsAreCorrectedCancelledAndListed() {
    String ref = "a/b +50%?";
    assertEquals(Optional.empty(), invoices.find(ref));
    assertEquals("1", client.generateFor("invoices", ref));
    client.generate(IdRequest.of("invoices").ref("refund").corrects("1"));

    assertEquals(List.of("2"), invoices.cancel(ref, "typo").correctedBy());
    assertTrue(client.generateWithState(IdRequest.of("invoices").ref(ref)).cancelled());
    List<String> listed = new ArrayList<>();
    invoices
        .list(DocumentFilter.all().newestFirst().pageSize(1))
        .forEach(each -> listed.add(each.id()));
    assertEquals(List.of("2", "1"), listed);
  }

  @Test
  @Timeout(30)
  void aReopenedTransactionNeedsItsAttempt() throws InterruptedException {
    TransactionRequest order = TransactionRequest.named("a").numbers("invoices", 1);
    client.reserve(order.timeToLive(Duration.ofSeconds(1)));
    while (client.transaction("a").orElseThrow().state() != Transaction.State.EXPIRED) {
      Thread.sleep(50);
    }
    Transaction reopened = client.reserve(order);

    assertEquals("transaction_ended", code(() -> client.commit("a")));
    assertEquals("transaction_ended", code(() -> client.voidTransaction("a", "declined")));
    assertEquals(List.of("1"), client.commit(reopened).ids("invoices"));
    assertEquals(Transaction.State.CANCELLED, client.cancel("a", "returned").state());
  }

  @Test
  void anExplicitVoidOfASharedAttemptIsFinal() {
    TransactionRequest order = TransactionRequest.named("a").numbers("invoices", 1);
    client.addCompensation(client.reserve(order), "https://shop.example/refund", "{}");
    client.voidTransaction(client.reserve(order), "declined");

    assertEquals("transaction_ended", code(() -> client.commit("a")));
    assertEquals(
        List.of(new FakeTidemark.Compensation("https://shop.example/refund", "{}")),
        fake.compensations("a"));
  }

  @Test
  void aRetryMayChangeTheDateAndOmitWhatItCorrects() {
    client.generateFor("invoices", "sale");
    LocalDate day = LocalDate.of(2026, 12, 31);
    TransactionRequest refund = TransactionRequest.named("a");
    TransactionRequest.Item item = TransactionRequest.Item.of("invoices");
    client.reserve(refund.item(item.date(day).corrects("1")));
    client.commit("a");

    Transaction retried = client.reserve(refund.item(item.date(day.plusDays(1))));
    assertEquals(List.of("2"), retried.ids("invoices"));
    assertEquals("idempotency_key_reused", code(() -> client.reserve(refund.item(item.count(2)))));
  }

  @Test
  void aLeaseHasOneHolder() {
    Duration ttl = Duration.ofMinutes(1);
    for (String token : List.of("1", "2")) {
      try (Lease lease = client.lease("job", ttl)) {
        assertEquals(token, lease.token());
        assertEquals("lease_held", code(() -> client.lease("job", ttl)));
      }
    }
  }
}
