package io.tidemark.core.tenant;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.access.Principal;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.Schema;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PurgeRulesTest extends TenantScenario {
  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName PAYMENTS = new NamespaceName("payments");
  private static final TenantId OTHER = new TenantId("bolt");

  /** The tables that a purge doesn't empty, by the reason. */
  private static final Map<String, String> EXEMPT =
      Map.of(
          "they have no rows of tenants",
              "incarnations workers access signing_keys answer_count age event_head limits"
                  + " encryption issuers issuer_pace archive time_step second_spellings leader",
          "a deleted tenant has no rows in them",
              "tenants keys keys_by_tenant compensation_turns compensations_dead",
          "the purge deletes them when it begins, or with their objects",
              "token_issuers transaction_ends lease_ends",
          "they age out",
              "events reserved answers retention_sweeps retention_queued compensation_sweep",
          "they keep only names", "deleted_tenants tenant_purges restores");

  private final PurgeCursor cursor = new PurgeCursor();

  @Test
  void everyTableIsEitherPurgedOrExempt() {
    Stream<String> purged = TenantTable.PURGED.stream().map(table -> table.id().name());
    Stream<String> exempt = EXEMPT.values().stream().flatMap(names -> Stream.of(names.split(" ")));

    assertEquals(
        Schema.CURRENT.tables().stream().map(table -> table.id().name()).sorted().toList(),
        Stream.concat(purged, exempt).sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {10, FeatureLevel.LATEST})
  void aPurgeLeavesOnlyTheNameAndTheEventsAndSparesOthers(int levelOfDeletion) {
    fill(ACME, 1_100);
    fill(OTHER, 3);
    cluster.changeFeatureLevel(levelOfDeletion);
    delete(ORDERS, PAYMENTS);
    cluster.changeFeatureLevel(FeatureLevel.LATEST);
    List<String> others = rowsOfOther();

    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    purge(Integer.MAX_VALUE);

    assertEquals(others, rowsOfOther());
    assertEquals(Set.of(), tablesWith("secret-of-acme"));
    cluster.serveMoreThan(3_600_000);
    assertEquals(Set.of("deleted_tenants", "events"), tablesWith("acme"));
  }

  @ParameterizedTest
  @MethodSource("steps")
  void everythingCanExpireAndBeRestoredDuringAPurge(int steps) {
    fill(ACME, 2);
    delete(ORDERS, PAYMENTS);
    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    purge(steps);

    cluster.serveMoreThan(3 * DAY);
    accepted(TenantId.DEFAULT, new LeaseCommand.Acquire(ORDERS, "h", 1_000));
    n1.propose(
        TestCommands.registerIncarnation(
            "with-a-secret", ClusterSecret.of(new byte[ClusterSecret.BYTES])));
    cluster.corrupt(
        new Restoration(
                "00000000-0000-4000-8000-000000000001",
                10,
                10,
                new Restoration.Cutoff(cluster.nowMillis(), 0),
                null,
                Restoration.NamespaceBounds.NONE)
            ::applyTo);
    cluster.changeVoters("n1");
    n1 = cluster.start("n1");
    PurgeCursor restarted = new PurgeCursor();
    while (step(restarted)) {}

    assertEquals(Set.of("deleted_tenants", "events"), tablesWith("acme"));
  }

  static IntStream steps() {
    return IntStream.range(0, TenantTable.PURGED.size());
  }

  @Test
  void aCommandDeletesNothingOutOfTurnOrOfAnotherTenant() {
    fill(ACME, 1);
    fill(OTHER, 1);
    delete(ORDERS, PAYMENTS);
    var namespaces =
        new TenantCommand.Keys<>(NamespaceRecord.TABLE, List.of(new NamespaceKey(ACME, ORDERS)));
    var foreign =
        new TenantCommand.Keys<>(
            TransactionRecord.TABLE, List.of(new TransactionKey(OTHER, "paid")));
    assertRejected(
        RejectionReason.BAD_COMMAND,
        byRoot(ACME, new TenantCommand.PurgeRows(ACME, namespaces, true)));
    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    Map<String, String> before = cluster.dump();

    accepted(ACME, new TenantCommand.PurgeRows(ACME, namespaces, true));
    accepted(ACME, new TenantCommand.PurgeRows(ACME, foreign, false));
    assertRejected(RejectionReason.TENANT_NOT_FOUND, put(ACME, "orders"));

    assertEquals(before, cluster.dump());
  }

  @Test
  void aPersonWhoAlsoActedInAnotherTenantIsKept() {
    limit(0, 0);
    for (TenantId tenant : List.of(ACME, TenantId.DEFAULT)) {
      propose(
          Principal.ofToken("corp", "support-agent"),
          tenant,
          new LeaseCommand.Acquire(ORDERS, "h", 1_000));
    }
    delete();
    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    purge(Integer.MAX_VALUE);

    assertEquals(Set.of("persons"), tablesWith("support-agent"));
  }

  @Test
  void aCursorStartsAgainWhenTheStoreGetsAnotherKey(@TempDir Path directory) {
    fill(ACME, 1_100);
    delete(ORDERS, PAYMENTS);
    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    while (!cluster.store.read(cursor::next).orElseThrow().keys().table().equals(RefRecord.TABLE)) {
      step(cursor);
    }
    step(cursor);

    try (HybridStore encrypted =
        HybridStore.openEmpty(directory, 64 << 20, DataKey.generate(MasterKey.generate()))) {
      encrypted.writeOnly(tables -> {
        tables.table(PurgeRules.QUEUE).put(ACME, RefRecord.TABLE.name());
        cluster.corrupt(plain ->
            plain
                .table(RefRecord.TABLE)
                .scanAll((key, row) -> {
                  tables.table(RefRecord.TABLE).put(key, row);
                  return true;
                }));
        tables.putCluster(cluster.cluster());
      });
      for (int page = 0; page < 2; page++) {
        accepted(ACME, encrypted.read(cursor::next).orElseThrow());
        cursor.advance();
      }
    }

    assertFalse(tablesWith("acme").contains("refs"));
  }

  private void fill(TenantId tenant, int refs) {
    String secret = "secret-of-" + tenant;
    accepted(TenantId.DEFAULT, new AccessCommand.PutTenant(tenant, TenantLimits.NONE));
    put(tenant, "orders");
    accepted(
        tenant,
        TestCommands.putNamespace(
            PAYMENTS, NamespaceRule.of(Kind.UUID7).withRetention(DAY), Precondition.none()));
    accepted(tenant, new IdempotentCommand.BindId(secret, PAYMENTS, "an-id", null));
    for (int i = 0; i < refs; i++) {
      accepted(
          tenant,
          new IdempotentCommand.BindRef(
              secret + i,
              TestCommands.reserveRange(ORDERS, 1, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY)));
    }
    var place = new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    for (String id : List.of("paid", "voided", "open")) {
      accepted(
          tenant,
          TestCommands.openTransaction(
              id, List.of(new TransactionCommand.Wanted(ORDERS, 1, true, place)), secret, DAY));
    }
    accepted(tenant, new TransactionCommand.Commit("paid", List.of(place)));
    accepted(tenant, TestCommands.voidTransaction("voided", secret));
    accepted(tenant, new LeaseCommand.ClaimNumber(ORDERS, secret, 4, 1_000, null));
    propose(
        Principal.ofToken("sso", secret), tenant, new LeaseCommand.Acquire(ORDERS, secret, DAY));
  }

  private void purge(int stepsMax) {
    for (int i = 0; i < stepsMax && step(cursor); i++) {}
  }

  /** Applies the next command twice, as after a lost response. */
  private boolean step(PurgeCursor from) {
    Optional<TenantCommand.PurgeRows> next = cluster.store.read(from::next);
    next.ifPresent(command -> {
      accepted(ACME, command);
      accepted(ACME, command);
      from.advance();
    });
    return next.isPresent();
  }

  private List<String> rowsOfOther() {
    return cluster.dump().entrySet().stream()
        .map(Object::toString)
        .filter(row -> row.contains("bolt"))
        .toList();
  }
}
