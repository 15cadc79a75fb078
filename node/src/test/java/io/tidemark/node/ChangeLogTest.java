package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.TestCommands;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ChangeLogTest {

  private static Optional<String> text(TenantId tenant, Command command, Outcome outcome) {
    return ChangeLog.text(
        new Envelope(
            new NodeName("n1"), new IncarnationNumber(7), 1, 1, tenant, "", "r-1", 1, command),
        outcome);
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
  void routineCommandsOfNodesAreNotLoggedAsChanges() {
    assertEquals(
        Optional.empty(),
        text(
            TenantId.DEFAULT,
            new IncarnationCommand.ReportClock(),
            new IncarnationOutcome.ClockReported()));
  }
}
