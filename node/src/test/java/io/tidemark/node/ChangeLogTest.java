package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.Command;
import io.tidemark.core.Envelope;
import io.tidemark.core.IncarnationCommand;
import io.tidemark.core.IncarnationNumber;
import io.tidemark.core.IncarnationOutcome;
import io.tidemark.core.LineCommand;
import io.tidemark.core.LineOutcome;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.NodeName;
import io.tidemark.core.Outcome;
import io.tidemark.core.PeriodLabel;
import io.tidemark.core.TenantId;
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
  void aMarkThatWasRaisedIsToldWithItsLine() {
    NamespaceName orders = new NamespaceName("orders");
    assertEquals(
        Optional.of("the high-water mark of namespace orders was raised from 5 to 900"),
        text(
            TenantId.DEFAULT,
            new LineCommand.RaiseHighWaterMark(orders, PeriodLabel.NONE, 900),
            new LineOutcome.HighWaterMarkRaised(5, 900)));
  }

  @Test
  void whatNodesDoByThemselvesIsNoChange() {
    assertEquals(
        Optional.empty(),
        text(
            TenantId.DEFAULT,
            new IncarnationCommand.ReportClock(),
            new IncarnationOutcome.ClockReported()));
  }
}
