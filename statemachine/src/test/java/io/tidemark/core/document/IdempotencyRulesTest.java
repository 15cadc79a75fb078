package io.tidemark.core.document;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class IdempotencyRulesTest {
  private static final long DAY = 86_400_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final TestProcess n2 = cluster.start("n2");
  private final NamespaceRecord invoices = n1.put("invoices", SequenceRule.DEFAULT);

  private static RequestHash hash(String text) {
    return RequestHash.of(List.of(text));
  }

  private static IdempotentCommand idempotent(String key, String fingerprint, Command command) {
    return new IdempotentCommand.Execute(hash(key), hash(fingerprint), command);
  }

  private IdempotentCommand numbers(String key, int count) {
    return idempotent(key, "" + count, TestProcess.reserveCommand(invoices, count, count));
  }

  private static IdRange range(IdempotentOutcome.Executed executed) {
    return assertInstanceOf(LineOutcome.RangeReserved.class, executed.stored().outcome()).range();
  }

  private IdempotentOutcome.RefBound bind(TestProcess node, String ref) {
    return node.granted(
        IdempotentOutcome.RefBound.class,
        new IdempotentCommand.BindRef(ref, TestProcess.reserveCommand(invoices, 1, 1)));
  }

  @Test
  void aRetriedRequestGetsTheSameNumbersThroughAnyNode() {
    IdempotentOutcome.Executed first =
        n1.granted(IdempotentOutcome.Executed.class, numbers("k1", 3));
    IdempotentOutcome.Executed again =
        n2.granted(IdempotentOutcome.Executed.class, numbers("k1", 3));

    assertFalse(first.replayed());
    assertTrue(again.replayed());
    assertEquals(first.stored(), again.stored());
    assertEquals(new IdRange(1, 4, 1), range(first));
    assertEquals(
        new IdRange(4, 5, 1),
        range(n2.granted(IdempotentOutcome.Executed.class, numbers("k2", 1))));
    assertRejected(RejectionReason.KEY_REUSED, n1.propose(numbers("k1", 4)));
  }

  @Test
  void aRejectedRequestLeavesNoIdempotencyRecord() {
    NamespaceRecord small =
        n1.put("small", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 2, new RangeSize(1, 10)));
    Command three = idempotent("k", "3", TestProcess.reserveCommand(small, 3, 3));
    cluster.assertRejectedWithoutTrace(RejectionReason.SEQUENCE_EXHAUSTED, () -> n1.propose(three));
    n1.put("small", SequenceRule.plain(SequenceMode.RANGE, 1, 1, 5, new RangeSize(1, 10)));
    Command later =
        idempotent("k", "3", TestCommands.reserveRange(small.name(), 2, PeriodLabel.NONE, 3, 3));
    assertEquals(new IdRange(1, 4, 1), range(n1.granted(IdempotentOutcome.Executed.class, later)));
  }

  @Test
  void idempotencyRecordsExpireAfterADayOfClusterAvailability() {
    n1.propose(numbers("old", 1));
    cluster.passMillis(
        3 * DAY); // Clients couldn't retry during this time, because there was no quorum.
    assertTrue(n1.granted(IdempotentOutcome.Executed.class, numbers("old", 1)).replayed());
    for (int hour = 0; hour < 24 * 60; hour++) {
      cluster.passMillis(60_000);
    }
    assertEquals(0L, cluster.find(IdempotencyCount::of).orElseThrow());
    assertFalse(n1.granted(IdempotentOutcome.Executed.class, numbers("old", 1)).replayed());
    n1.propose(numbers("new", 1));
    assertEquals(2L, cluster.find(IdempotencyCount::of).orElseThrow());
    assertEquals(
        2L, cluster.find(view -> view.table(IdempotencyIndex.REQUESTS).rows()).orElseThrow());
  }

  @Test
  void aHashMustBeLowerCaseHex() {
    String rest = "0123456789abcdef".repeat(3).substring(0, 2 * RequestHash.BYTES - 1);
    for (char c = 0; c < 512; c++) {
      String hex = c + rest;
      if ("0123456789abcdef".indexOf(c) >= 0) {
        assertEquals(hex, new RequestHash(hex).hex());
      } else {
        assertThrows(IllegalArgumentException.class, () -> new RequestHash(hex), hex);
      }
    }
  }

  private boolean isRefused(TenantId tenant, long size, long own) {
    return cluster
        .find(view ->
            IdempotencyRules.refusal(
                view, tenant, IdempotencyBatch.TABLE.userRowsMax() - size, own))
        .isPresent();
  }

  @Test
  void withSeveralTenantsNoneCanUseMoreRecordsThanRemainFree() {
    long all = IdempotencyBatch.TABLE.userRowsMax();
    assertFalse(isRefused(TenantId.DEFAULT, all - 1, all - 1));
    assertTrue(isRefused(TenantId.DEFAULT, all, 1));
    TenantId acme = new TenantId("acme");
    cluster.corrupt(tables ->
        tables
            .table(TenantRecord.TABLE)
            .put(acme, new TenantRecord(acme, TenantLimits.NONE, 0, 0, 0, 0)));
    assertTrue(isRefused(TenantId.DEFAULT, all / 2, all / 2));
    assertFalse(isRefused(TenantId.DEFAULT, all / 2, all / 2 - 1));
  }

  @Test
  void nodeGeneratedIdsAreReturnedOnlyIfTheyWereStoredFirst() {
    IdempotentCommand mine =
        idempotent("k", "2", new IdempotentCommand.KeepIds(null, 0, List.of("a", "b")));
    IdempotentCommand theirs =
        idempotent("k", "2", new IdempotentCommand.KeepIds(null, 0, List.of("c", "d")));
    n1.propose(mine);
    IdempotentOutcome.Executed returned = n2.granted(IdempotentOutcome.Executed.class, theirs);
    assertEquals(new IdempotentOutcome.IdsKept(List.of("a", "b")), returned.stored().outcome());
    assertRejected(
        RejectionReason.STALE_GENERATION,
        n1.propose(
            idempotent("x", "1", new IdempotentCommand.KeepIds(invoices.name(), 7, List.of("a")))));
  }

  @Test
  void aDocumentKeepsOneNumberForever() {
    IdempotentOutcome.RefBound first = bind(n1, "order-8812");
    cluster.passMillis(1_000 * DAY);
    IdempotentOutcome.RefBound again = bind(n2, "order-8812");

    assertTrue(again.replayed());
    assertEquals(first.ref(), again.ref());
    assertEquals(1, first.ref().value());
    assertEquals(2, bind(n1, "Bestellung Nr. 5 / für 🧾").ref().value());
    LineKey line = new LineKey(invoices.tenant(), invoices.number(), PeriodLabel.NONE);
    assertEquals(
        "order-8812",
        cluster.find(view -> Register.byValue(view, invoices, line, 1)).orElseThrow().ref());
    assertNull(cluster.find(view -> Register.byValue(view, invoices, line, 3)).orElse(null));
  }

  @Test
  void aDocumentWhoseRefIsErasedKeepsItsNumber() {
    IdempotentOutcome.RefBound bound = bind(n1, "ann@example.com");
    IdempotentCommand erase =
        new IdempotentCommand.EraseRef(invoices.name(), hash("ann@example.com"));
    assertFalse(n1.granted(IdempotentOutcome.RefBound.class, erase).replayed());
    assertTrue(n2.granted(IdempotentOutcome.RefBound.class, erase).replayed());

    IdempotentOutcome.RefBound again = bind(n2, "ann@example.com");
    assertTrue(again.replayed());
    assertEquals(bound.ref().withoutName(), again.ref());
    assertEquals(2, bind(n1, "bob@example.com").ref().value());
    EventHead events = cluster.find(EventHead::of).orElseThrow();
    List<String> returned =
        cluster
            .find(view ->
                LongStream.range(events.first(), events.next())
                    .mapToObj(number -> view.table(EventRecord.TABLE).get(number).line())
                    .filter(line -> line.contains("ref.erased"))
                    .toList())
            .orElseThrow();
    assertEquals(1, returned.size(), returned::toString);
    assertTrue(returned.getFirst().contains("\"number\":\"1\""), returned::toString);
    assertRejected(
        RejectionReason.BAD_COMMAND,
        n1.propose(new IdempotentCommand.EraseRef(invoices.name(), hash("nobody"))));
  }

  @Test
  void aRefCanBeErasedAfterItsNamespaceIsDeleted() {
    var _ = bind(n1, "ann@example.com");
    n1.granted(
        NamespaceOutcome.NamespaceDeleted.class,
        new NamespaceCommand.DeleteNamespace(invoices.name(), Precondition.none()));
    IdempotentCommand erase =
        new IdempotentCommand.EraseRef(invoices.name(), hash("ann@example.com"));
    assertEquals("", n1.granted(IdempotentOutcome.RefBound.class, erase).ref().ref());
  }

  @Test
  void aRequestWhoseIdsCannotBeReproducedIsRejected() {
    for (String template : List.of("{seq:6}-{rand:4}", "{node}-{seq}")) {
      NamespaceRecord random =
          n1.put(
              "random" + template.length(),
              SequenceRule.DEFAULT.withTemplate(template, Reset.NONE, "UTC"));
      assertRejected(
          RejectionReason.NOT_REPEATABLE,
          n1.propose(idempotent("k", "1", TestProcess.reserveCommand(random, 1, 1))));
    }
  }

  @Test
  void raisingAMarkWithAnIdempotencyKeyIsIdempotent() {
    IdempotentCommand raise =
        idempotent(
            "k", "50", TestCommands.raiseHighWaterMark(invoices.name(), PeriodLabel.NONE, 50));
    IdempotentOutcome.Executed first = n1.granted(IdempotentOutcome.Executed.class, raise);
    assertEquals(new LineOutcome.HighWaterMarkRaised(1, 50), first.stored().outcome());
    assertEquals(first.stored(), n2.granted(IdempotentOutcome.Executed.class, raise).stored());
  }
}
