package io.tidemark.node.cluster.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.event.EventCommand.RecordLeader;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.EventLines;
import io.tidemark.node.log.FakeLog.Fate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaderHistoryTest {

  private final TestingNode node = new TestingNode();
  private final List<String> lines = new ArrayList<>();
  private final LeaderHistory history = new LeaderHistory(node.ticker, lines::add);
  private boolean leads = true;
  private final LeaderAudit audit =
      new LeaderAudit(history, node.log.store()::read, () -> leads, node.ticker);

  @BeforeEach
  void begin() {
    audit.proposeWith(node.proposer);
    history.elected(new NodeName("n1"), 1);
    settle();
  }

  private void elect(String leader, long term) {
    node.log.enterTerm(term);
    history.elected(new NodeName(leader), term);
  }

  private void settle() {
    node.ticker.advanceMillis(LeaderAudit.RETRY_MILLIS);
    history.poll();
    for (int i = 0; i < 5; i++) {
      audit.poll();
    }
  }

  private List<String> events() {
    List<EventRecord> all = new ArrayList<>();
    node.log
        .store()
        .read(view -> {
          view.table(EventRecord.TABLE).scanAll((_, event) -> all.add(event));
          return all;
        });
    return all.stream()
        .filter(event -> EventLines.value(event, "action").equals("leader.changed"))
        .map(event ->
            "%s>%s %s"
                .formatted(
                    EventLines.value(event, "from"),
                    EventLines.value(event, "to"),
                    EventLines.value(event, "cause")))
        .toList();
  }

  @Test
  void aFailoverIsLoggedAndAuditedOnce() {
    elect("n2", 3);
    history.elected(new NodeName("n2"), 3);
    settle();

    assertEquals(
        List.of(
            "the leader is n1 in term 1",
            "the leader changed from n1 to n2 in term 3, cause: election"),
        lines);
    assertEquals(List.of("n1>n2 election"), events());
  }

  @Test
  void transfersInQuickSuccessionKeepTheirCausesEvenIfANoticeIsLate() {
    history.givesWay(1, "drained");
    elect("n2", 2);
    elect("n3", 3);
    node.ticker.advanceMillis(LeaderHistory.NOTICE_WAIT_MILLIS - 1);
    history.poll();
    history.givesWay(2, "operator");
    elect("n1", 4);
    settle();

    assertEquals(List.of("n1>n2 drained", "n2>n3 operator", "n3>n1 election"), events());
  }

  @Test
  void theNoticeOfAFailedMoveOrWithFreeTextExplainsNothing() {
    history.givesWay(1, "zone");
    node.ticker.advanceMillis(LeaderHistory.NOTICE_AGE_MILLIS_MAX + 1);
    elect("n2", 2);
    history.givesWay(2, "two\nlines");
    elect("n3", 3);
    settle();

    assertEquals(List.of("n1>n2 election", "n2>n3 election"), events());
  }

  @Test
  void aLostProposalIsRetriedAndRecordedOnce() {
    elect("n2", 2);
    node.log.always(Fate.LOSE_ENTRY);
    settle();
    assertEquals(List.of(), events());

    node.log.always(Fate.COMMIT);
    settle();
    node.log.commitLate();

    assertEquals(List.of("n1>n2 election"), events());
  }

  @Test
  void aFollowerLogsButProposesNothing() {
    leads = false;
    elect("n2", 2);
    settle();

    assertEquals(2, lines.size());
    assertEquals(1, node.log.submitted(RecordLeader.class).size());
  }

  @Test
  void nothingIsProposedBeforeTheUpgrade() {
    node.setFeatureLevel(FeatureLevel.LEADER_EVENTS - 1);
    elect("n2", 2);
    settle();

    assertEquals(2, lines.size());
    assertEquals(1, node.log.submitted(RecordLeader.class).size());
  }
}
