package io.tidemark.core.tenant;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TenantRulesTest extends TenantScenario {
  @Test
  void onlyARootKeyCanCreateTenants() {
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(
            Principal.ANONYMOUS,
            TenantId.DEFAULT,
            new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
  }

  @Test
  void aTenantCannotExceedItsNamespaceLimit() {
    limit(0, 2);
    put(ACME, "a");
    put(ACME, "b");
    assertRejected(RejectionReason.LIMIT_REACHED, put(ACME, "c"));
    assertInstanceOf(NamespaceOutcome.NamespacePut.class, put(ACME, "b"));
    assertInstanceOf(NamespaceOutcome.NamespacePut.class, put(TenantId.DEFAULT, "c"));
    limit(0, 3);
    assertInstanceOf(NamespaceOutcome.NamespacePut.class, put(ACME, "c"));
  }

  @Test
  void dailyQuotaSharesNeverExceedTheLimit() {
    limit(100, 0);
    assertEquals(60, taken(1, 60));
    assertEquals(40, taken(1, 60));
    assertRejected(
        RejectionReason.LIMIT_REACHED,
        propose(Principal.ANONYMOUS, ACME, new AccessCommand.TakeQuota(1, 60)));
    cluster.passMillis(DAY);
    assertEquals(60, taken(1, 60));
  }

  @Test
  void usageFromBeforeALimitWasSetCountsTowardsIt() {
    limit(0, 0);
    assertEquals(60, taken(1, 60));
    limit(100, 0);
    assertEquals(40, taken(1, 60));
  }

  private long taken(long min, long wanted) {
    return assertInstanceOf(
            AccessOutcome.QuotaTaken.class,
            propose(Principal.ANONYMOUS, ACME, new AccessCommand.TakeQuota(min, wanted)))
        .count();
  }

  @Test
  void aTenantThatHasIssuedNumbersCannotBeRecreated() {
    limit(0, 0);
    assertInstanceOf(NamespaceOutcome.NamespacePut.class, put(ACME, "orders"));
    assertInstanceOf(
        LineOutcome.RangeReserved.class,
        propose(
            Principal.ANONYMOUS,
            ACME,
            TestCommands.reserveRange(
                new NamespaceName("orders"), 1, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY)));
    propose(
        Principal.ANONYMOUS,
        ACME,
        new NamespaceCommand.DeleteNamespace(new NamespaceName("orders"), Precondition.none()));
    byRoot(TenantId.DEFAULT, new AccessCommand.DeleteTenant(ACME));
    assertRejected(
        RejectionReason.TENANT_IN_USE,
        byRoot(TenantId.DEFAULT, new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
  }

  @Test
  void aTenantCanBeDeletedOnlyWithoutKeysAndNamespaces() {
    limit(0, 0);
    put(ACME, "orders");
    byRoot(
        ACME,
        new AccessCommand.CreateKey(
            SHOP, SECRET, "", new Grants(List.of(new Grant(Role.ISSUER))), List.of(), 0, 0));
    AccessCommand deletion = new AccessCommand.DeleteTenant(ACME);

    assertRejected(RejectionReason.TENANT_IN_USE, byRoot(TenantId.DEFAULT, deletion));
    byRoot(ACME, new AccessCommand.RevokeKey(SHOP));
    assertRejected(RejectionReason.TENANT_IN_USE, byRoot(TenantId.DEFAULT, deletion));
    propose(
        Principal.ANONYMOUS,
        ACME,
        new NamespaceCommand.DeleteNamespace(new NamespaceName("orders"), Precondition.none()));
    assertEquals(new AccessOutcome.TenantDeleted(ACME), byRoot(TenantId.DEFAULT, deletion));
    assertRejected(RejectionReason.TENANT_NOT_FOUND, byRoot(TenantId.DEFAULT, deletion));
    assertRejected(
        RejectionReason.TENANT_IN_USE,
        byRoot(TenantId.DEFAULT, new AccessCommand.DeleteTenant(TenantId.DEFAULT)));
  }

  @Test
  void aRecreatedTenantInheritsNoDocumentsOfOtherKinds() {
    limit(0, 0);
    NamespaceName name = new NamespaceName("payments");
    byRoot(
        ACME, TestCommands.putNamespace(name, NamespaceRule.of(Kind.UUID7), Precondition.none()));
    byRoot(ACME, new IdempotentCommand.BindId("order-17", name, "an-id", null));
    byRoot(ACME, new NamespaceCommand.DeleteNamespace(name, Precondition.none()));

    assertNameStaysTaken();
  }

  @Test
  void aRecreatedTenantInheritsNoCommittedTransactions() {
    limit(0, 0);
    byRoot(ACME, TestCommands.openTransaction("a", List.of(), "", 60_000));
    byRoot(ACME, new TransactionCommand.Commit("a", List.of()));

    assertNameStaysTaken();
  }

  private void assertNameStaysTaken() {
    assertEquals(
        new AccessOutcome.TenantDeleted(ACME),
        byRoot(TenantId.DEFAULT, new AccessCommand.DeleteTenant(ACME)));
    assertRejected(
        RejectionReason.TENANT_IN_USE,
        byRoot(TenantId.DEFAULT, new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
  }

  @Test
  void aRecreatedTenantInheritsNoCompensations() {
    limit(0, 0);
    NamespaceName name = new NamespaceName("orders");
    put(ACME, "orders");
    String url = "https://shop.example/undo";
    byRoot(
        ACME,
        new CompensationCommand.PutDestination(name, url, WebhookSecret.of(new byte[24]), false));
    TransactionCommand.Place place =
        new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    String saga =
        assertInstanceOf(
                TransactionOutcome.TransactionStored.class,
                byRoot(
                    ACME,
                    new TransactionCommand.Reserve(
                        "a",
                        List.of(new TransactionCommand.Wanted(name, 1, false, place)),
                        "",
                        DAY,
                        List.of(new Compensation(url, "{}")))))
            .transaction()
            .saga();
    byRoot(ACME, TestCommands.voidTransaction("a", ""));
    byRoot(ACME, new NamespaceCommand.DeleteNamespace(name, Precondition.none()));
    AccessCommand deletion = new AccessCommand.DeleteTenant(ACME);

    assertRejected(RejectionReason.TENANT_IN_USE, byRoot(TenantId.DEFAULT, deletion));
    byRoot(ACME, new CompensationCommand.Dismiss(saga, 1, "by hand"));
    assertEquals(new AccessOutcome.TenantDeleted(ACME), byRoot(TenantId.DEFAULT, deletion));
    assertEquals(
        0L, cluster.find(view -> view.table(CompensationRecord.TABLE).rows()).orElseThrow());
    limit(0, 0);
  }

  @Test
  void aTenantNameStaysTakenWhileTooManyOfItsCompensationsRemain() {
    limit(0, 0);
    CompensationRecord done =
        CompensationRecord.waiting("a", new Compensation("https://shop.example", ""), 1)
            .ended(CompensationState.DONE, 200, "", 1, "");
    cluster.corrupt(tables -> {
      for (int saga = 0; saga <= CompensationsOfTenant.REMOVED_MAX; saga++) {
        String name = "00000000" + HexFormat.of().toHexDigits((long) saga);
        tables.table(CompensationRecord.TABLE).put(new CompensationKey(ACME, name, 1), done);
      }
    });
    assertEquals(
        new AccessOutcome.TenantDeleted(ACME),
        byRoot(TenantId.DEFAULT, new AccessCommand.DeleteTenant(ACME)));
    assertRejected(
        RejectionReason.TENANT_IN_USE,
        byRoot(TenantId.DEFAULT, new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
  }

  @Test
  void aTenantThatStoredItsOwnDefaultNamespaceCanBeDeletedFromLevel6On() {
    limit(0, 0);
    put(ACME, "default");
    Command deletion =
        new NamespaceCommand.DeleteNamespace(NamespaceName.DEFAULT, Precondition.none());
    cluster.changeFeatureLevel(5);
    assertRejected(RejectionReason.DEFAULT_NAMESPACE, byRoot(ACME, deletion));
    cluster.changeFeatureLevel(6);
    assertRejected(RejectionReason.DEFAULT_NAMESPACE, byRoot(TenantId.DEFAULT, deletion));
    assertInstanceOf(NamespaceOutcome.NamespaceDeleted.class, byRoot(ACME, deletion));
    assertEquals(
        new AccessOutcome.TenantDeleted(ACME),
        byRoot(TenantId.DEFAULT, new AccessCommand.DeleteTenant(ACME)));
  }

  @Test
  void aSuspendedTenantRenewsOnlyWhatItStillHolds() {
    limit(0, 0);
    NamespaceName job = new NamespaceName("job");
    List<Command> renewals =
        List.of(
            new LeaseCommand.Acquire(job, "h", 5_000),
            new LeaseCommand.ClaimNumber(job, "h", 4, 5_000, null));
    renewals.forEach(command -> accepted(ACME, command));
    accepted(TenantId.DEFAULT, new TenantCommand.SetSuspended(ACME, true));
    renewals.forEach(command -> accepted(ACME, command));

    cluster.passMillis(10_000);

    for (Command command : renewals) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.TENANT_SUSPENDED, () -> byRoot(ACME, command));
    }
  }

  @Test
  void aSuspendedTenantsRedisSetIsRefusedButNotAnOperatorsRaise() {
    limit(0, 0);
    put(ACME, "k");
    accepted(TenantId.DEFAULT, new TenantCommand.SetSuspended(ACME, true));
    cluster.changeFeatureLevel(FeatureLevel.SUSPENDED_SETS - 1);
    accepted(ACME, raise(10, GapRecord.REDIS_SET_REASON));
    cluster.changeFeatureLevel(FeatureLevel.SUSPENDED_SETS);

    cluster.assertRejectedWithoutTrace(
        RejectionReason.TENANT_SUSPENDED,
        () -> byRoot(ACME, raise(20, GapRecord.REDIS_SET_REASON)));
    accepted(ACME, raise(20, "recovery"));
  }

  private static Command raise(long to, String reason) {
    return new LineCommand.SkipValues(
        new NamespaceName("k"),
        1,
        "",
        PeriodLabel.NONE,
        TimeWindow.EMPTY,
        to,
        GapRecord.Cause.RAISED,
        reason);
  }
}
