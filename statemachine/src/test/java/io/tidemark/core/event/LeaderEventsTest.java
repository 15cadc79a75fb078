package io.tidemark.core.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCluster;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeaderEventsTest {

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess process = cluster.start("n1");

  private Outcome record(String leader, long term, String cause) {
    return process.propose(new EventCommand.RecordLeader(new NodeName(leader), term, cause));
  }

  private List<String> changes() {
    List<String> lines = new ArrayList<>();
    cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((_, event) -> lines.add(event.line()));
      return lines;
    });
    return lines.stream().filter(line -> line.contains("leader.changed")).toList();
  }

  @Test
  void aChangeHasOneEventWithBothLeadersTheTermAndTheCause() {
    record("n1", 1, "election");
    assertEquals(List.of(), changes());

    long term = cluster.elect();
    record("n2", term, "drained");
    record("n2", term, "drained");
    record("n1", 1, "election");

    assertEquals(1, changes().size());
    String line = changes().getFirst();
    for (String field :
        List.of(
            "\"object\":\"n2\"",
            "\"from\":\"n1\"",
            "\"to\":\"n2\"",
            "\"term\":\"2\"",
            "\"cause\":\"drained\"")) {
      assertTrue(line.contains(field), line);
    }
  }

  @Test
  void theTermsOfAnotherEpochHideNoChange() {
    LeaderRecord restored =
        new LeaderRecord(cluster.cluster().epoch() - 1, 90, new NodeName("old"));
    record("n1", 1, "election");
    cluster.corrupt(tables -> tables.table(LeaderRecord.TABLE).put(OneRow.KEY, restored));

    record("n1", 1, "election");
    record("n2", cluster.elect(), "election");

    assertEquals(1, changes().size());
    assertTrue(changes().getFirst().contains("\"from\":\"n1\""), changes().getFirst());
  }

  @Test
  void aFutureTermFreeTextAndAnOlderLevelAreRejected() {
    TestCluster.assertRejected(RejectionReason.BAD_COMMAND, record("n1", 2, "election"));
    TestCluster.assertRejected(RejectionReason.BAD_COMMAND, record("n1", 0, "election"));
    TestCluster.assertRejected(RejectionReason.BAD_COMMAND, record("n1", 1, "Ann said so"));
    cluster.changeFeatureLevel(FeatureLevel.LEADER_EVENTS - 1);
    TestCluster.assertRejected(RejectionReason.UNKNOWN_FEATURE, record("n1", 1, "election"));
  }
}
