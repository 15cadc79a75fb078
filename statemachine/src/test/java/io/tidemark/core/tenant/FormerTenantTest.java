package io.tidemark.core.tenant;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Principal;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FormerTenantTest extends TenantScenario {
  private static final NamespaceName JOB = new NamespaceName("job");
  private static final Command CREATE = new AccessCommand.PutTenant(ACME, TenantLimits.NONE);

  @BeforeEach
  void createTenant() {
    limit(0, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, FeatureLevel.LATEST})
  void aNameIsClearedOnceNothingIsHeld(int levelOfDeletion) {
    cluster.changeFeatureLevel(levelOfDeletion);
    put(ACME, "job");
    accepted(ACME, TestCommands.openTransaction("t", List.of(), "", DAY));
    accepted(ACME, new LeaseCommand.Acquire(JOB, "h", 10_000));
    accepted(ACME, new LeaseCommand.ClaimNumber(JOB, "h", 4, 20_000, null));
    delete(JOB);
    cluster.changeFeatureLevel(FeatureLevel.LATEST);

    for (int i = 0; i < 2; i++) {
      cluster.assertRejectedWithoutTrace(
          RejectionReason.TENANT_IN_USE, () -> byRoot(TenantId.DEFAULT, CREATE));
      cluster.passMillis(15_000);
    }
    accepted(TenantId.DEFAULT, CREATE);

    assertEquals(Set.of("tenants", "events"), tablesWith("acme"));
    assertEquals(3, ((NamespaceOutcome.NamespacePut) put(ACME, "job")).namespace().generation());
  }

  @Test
  void aNameWithTooManyRowsStaysTakenButCanBeUndeleted() {
    cluster.corrupt(tables -> {
      for (int i = 0; i <= FormerTenant.LEFTOVERS_MAX; i++) {
        tables
            .table(PoolRecord.TABLE)
            .put(new NamespaceKey(ACME, new NamespaceName("p" + i)), new PoolRecord(4, 0, null));
      }
    });
    delete();

    assertRejected(RejectionReason.TENANT_IN_USE, byRoot(TenantId.DEFAULT, CREATE));
    accepted(TenantId.DEFAULT, new TenantCommand.Undelete(ACME));
  }

  @Test
  void aTenantThatWasDeletedAtLevel10IsUndeletedWithItsDocuments() {
    cluster.changeFeatureLevel(10);
    Command namespace =
        TestCommands.putNamespace(JOB, NamespaceRule.of(Kind.UUID7), Precondition.none());
    accepted(ACME, namespace);
    accepted(ACME, new IdempotentCommand.BindId("order-1", JOB, "first", null));
    delete(JOB);
    cluster.changeFeatureLevel(FeatureLevel.LATEST);

    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(Principal.ANONYMOUS, TenantId.DEFAULT, new TenantCommand.Undelete(ACME)));
    accepted(TenantId.DEFAULT, new TenantCommand.Undelete(ACME));
    accepted(ACME, namespace);

    var retry =
        (IdempotentOutcome.RefBound)
            byRoot(ACME, new IdempotentCommand.BindId("order-1", JOB, "second", null));
    assertEquals("first", retry.ref().entry().id());
  }

  @Test
  void refusalsThatAreReportedLateDoNotReachTheSuccessor() {
    delete();
    accepted(TenantId.DEFAULT, CREATE);

    accepted(
        TenantId.DEFAULT,
        new EventCommand.RecordDenials(
            List.of(
                new EventCommand.DeniedRequests(
                    ACME, "token:sso:former-user", "read", "former-name", 1))));

    assertEquals(Set.of(), tablesWith("former-"));
    assertEquals(Set.of("events"), tablesWith("access.refused"));
  }
}
