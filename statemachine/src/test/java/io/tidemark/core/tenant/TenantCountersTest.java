package io.tidemark.core.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand.Route;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.store.ScratchTables;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant's counters, and whether the leader may issue their values from memory. */
final class TenantCountersTest extends TenantScenario {

  private static final long MAX = 100;
  private static final NamespaceName VISITS = new NamespaceName("visits");
  private static final Command CREATE = TestCommands.createCounter(new NamespaceName("likes"), 1);

  @BeforeEach
  void putVisits() {
    limit(0, 2);
    SequenceRule rule =
        SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, MAX, SequenceRule.DEFAULT.rangeSize());
    accepted(ACME, TestCommands.putNamespace(VISITS, NamespaceRule.of(rule), Precondition.none()));
  }

  private void suspend(boolean suspended) {
    accepted(TenantId.DEFAULT, new TenantCommand.SetSuspended(ACME, suspended));
  }

  private void refused(RejectionReason reason, Command command) {
    cluster.assertRejectedWithoutTrace(reason, () -> byRoot(ACME, command));
  }

  private boolean mayIssue() {
    Map<String, String> before = cluster.dump();
    boolean may =
        cluster.store.read(view -> {
          NamespaceRecord namespace =
              Objects.requireNonNull(
                  view.table(NamespaceRecord.TABLE).get(new NamespaceKey(ACME, VISITS)));
          LineKey key = new LineKey(ACME, namespace.number(), PeriodLabel.NONE);
          LineRecord line = Objects.requireNonNull(view.table(LineRecord.TABLE).get(key));
          return ReplicatedState.mayIssue(new ScratchTables(view), namespace, key.label(), line);
        });
    assertEquals(before, cluster.dump());
    return may;
  }

  @Test
  void aSuspendedTenantNeitherCreatesNorIncrementsACounter() {
    suspend(true);
    refused(RejectionReason.TENANT_SUSPENDED, CREATE);
    refused(RejectionReason.TENANT_SUSPENDED, TestCommands.increment(VISITS, 1, 1, Route.DIRECT));
  }

  @Test
  void createdCountersCountAgainstTheLimitOfNamespaces() {
    accepted(ACME, CREATE);
    refused(RejectionReason.LIMIT_REACHED, TestCommands.createCounter(new NamespaceName("c"), 1));
  }

  @ParameterizedTest
  @ValueSource(longs = {MAX / 2, MAX})
  void aLineMayIssueUnlessItsTenantIsSuspendedEvenIfTheLeaderHoldsItsLastValues(long held) {
    accepted(ACME, TestCommands.increment(VISITS, 1, held, Route.LEADER));
    assertTrue(mayIssue());
    suspend(true);
    assertFalse(mayIssue());
    suspend(false);
    assertTrue(mayIssue());
  }

  @ParameterizedTest
  @ValueSource(longs = {MAX / 2, MAX})
  void aDeletedLineMayNotIssue(long held) {
    accepted(ACME, TestCommands.increment(VISITS, 1, held, Route.LEADER));
    accepted(ACME, new NamespaceCommand.DeleteNamespace(VISITS, Precondition.none()));
    assertFalse(mayIssue());
  }
}
