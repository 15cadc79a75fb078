package io.tidemark.node.log;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.command.Command;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReadGateTest {
  private final TestingNode node = new TestingNode();
  private final ReadGate gate = new ReadGate(node.log.store()::read);
  private final Proposer proposer =
      new Proposer(
          gate.watching(node.log),
          new NodeName("n1"),
          InstantSource.fixed(Instant.ofEpochMilli(node.state.replicatedMillis())),
          node.ticker,
          node.limits,
          new RecordedFaults(),
          1_000_000,
          BatchTimer.IMMEDIATE);
  private final ClusterState state = node.state.behind(gate, proposer);

  @BeforeEach
  void enterSyncMode() {
    proposer.register(node.proposer.incarnation());
    commitElsewhere(new ArchiveCommand.Enable("a"));
    commitElsewhere(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
  }

  private void commitElsewhere(Command command) {
    node.proposer.propose(command, RequestContext.ofNode()).join();
  }

  private int entriesOfARead() {
    int before = node.log.submitted().size();
    state.readLocal(View::cluster);
    return node.log.submitted().size() - before;
  }

  @Test
  void aReadProposesAnEntryOnlyIfNoReplyCoversIt() {
    assertEquals(1, entriesOfARead());
    assertEquals(0, entriesOfARead());
    commitElsewhere(new IncarnationCommand.ReportClock());
    assertEquals(1, entriesOfARead());
  }

  @Test
  void theReplyToAnExemptCommandProvesNothing() {
    proposer.propose(new ArchiveCommand.Claim("a", 7, 1, 0, 0), RequestContext.ofNode()).join();
    assertEquals(1, entriesOfARead());
  }

  @Test
  void anEntryThatIsAppliedDuringTheReadIsAwaitedToo() {
    assertEquals(1, entriesOfARead());
    Problem problem =
        problemOf(() ->
            state.gated(() -> {
              commitElsewhere(new IncarnationCommand.ReportClock());
              node.log.loseArchive();
              return "INV-100";
            }));
    assertEquals(Problem.Code.ARCHIVE_UNAVAILABLE, problem.code());
  }

  @Test
  void aReadOutlastsALostReply() {
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(2, entriesOfARead());
  }

  @Test
  void aPendingChangeKeepsTheGateClosedAndForceOpensIt() {
    commitElsewhere(new ArchiveCommand.SetMode(ArchiveMode.ASYNC, false));
    assertEquals(1, entriesOfARead());
    commitElsewhere(new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true));
    assertEquals(0, entriesOfARead());
  }
}
