package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.TestCommands;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ChangeLogTest {

  private static Optional<String> text(
      TenantId tenant, Command command, Outcome outcome, FieldChange... changes) {
    return ChangeLog.text(
        new Envelope(
            new NodeName("n1"), new IncarnationNumber(7), 1, 1, tenant, "", "r-1", 1, command),
        outcome,
        List.of(changes));
  }

  @Test
  void aRaisedHighWaterMarkIsLoggedWithItsLine() {
    NamespaceName orders = new NamespaceName("orders");
    assertEquals(
        Optional.of("the high-water mark of namespace orders was raised from 5 to 900"),
        text(
            TenantId.DEFAULT,
            TestCommands.raiseHighWaterMark(orders, PeriodLabel.NONE, 900),
            new LineOutcome.HighWaterMarkRaised(5, 900)));
  }

  @Test
  void aChangeIsLoggedOnOneLineWithItsFieldsAndAnUnchangedRuleIsNot() {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, new NamespaceName("orders"));
    NamespaceRule rule = NamespaceRule.of(SequenceRule.DEFAULT);
    Command put = TestCommands.putNamespace(key.name(), rule, Precondition.none());
    Outcome stored =
        new NamespaceOutcome.NamespacePut(
            NamespaceRecord.of(key, 2, 3, rule, NamespaceRecord.PastUse.NONE), false);

    assertEquals(Optional.empty(), text(TenantId.DEFAULT, put, stored));
    assertEquals(
        Optional.of(
            "namespace orders was changed: template from none to a?b, labels, generation 3"),
        text(
            TenantId.DEFAULT,
            put,
            stored,
            new FieldChange("template", null, "a\nb"),
            new FieldChange("labels", null, null)));
  }

  @Test
  void routineCommandsOfNodesAreNotLoggedAsChanges() {
    assertEquals(
        Optional.empty(),
        text(
            TenantId.DEFAULT,
            new IncarnationCommand.ReportClock(),
            new IncarnationOutcome.ClockReported()));
  }
}
