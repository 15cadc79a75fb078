package io.tidemark.core.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Timestamps follow the state of their tenant. */
final class TenantTimestampsTest extends TenantScenario {
  private static final NamespaceName EVENTS = new NamespaceName("events");
  private static final Command NEXT =
      new LineCommand.ReserveTimestamps(EVENTS, 1, 0, 1, LineCommand.ReserveTimestamps.NO_END);

  @BeforeEach
  void createEvents() {
    limit(0, 0);
    Command put =
        TestCommands.putNamespace(EVENTS, NamespaceRule.of(Kind.TIMESTAMP), Precondition.none());
    accepted(ACME, put);
    accepted(TenantId.DEFAULT, put);
  }

  private long next(TenantId tenant) {
    return ((LineOutcome.RangeReserved) accepted(tenant, NEXT)).range().first();
  }

  @Test
  void aSuspendedTenantGetsNone() {
    accepted(TenantId.DEFAULT, new TenantCommand.SetSuspended(ACME, true));

    cluster.assertRejectedWithoutTrace(RejectionReason.TENANT_SUSPENDED, () -> byRoot(ACME, NEXT));
  }

  @Test
  void aPurgeSparesOthersAndLetsNobodyTakeTheName() {
    next(ACME);
    long kept = next(TenantId.DEFAULT);
    delete(EVENTS);

    purgedTables();

    assertEquals(kept + 1, next(TenantId.DEFAULT));
    cluster.assertRejectedWithoutTrace(RejectionReason.TENANT_NOT_FOUND, () -> byRoot(ACME, NEXT));
    cluster.assertRejectedWithoutTrace(
        RejectionReason.TENANT_IN_USE,
        () -> byRoot(TenantId.DEFAULT, new AccessCommand.PutTenant(ACME, TenantLimits.NONE)));
  }
}
