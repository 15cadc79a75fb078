package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Timeout(120)
@Isolated
final class LeadershipControlTest {

  @Test
  void aSilencedLeaderIsReplacedEvenWhileItsLockIsHeld(@TempDir Path home) throws IOException {
    try (TestCluster cluster = new TestCluster(home, 3)) {
      List<Member> members =
          new ArrayList<>(List.of(cluster.member(1), cluster.member(2), cluster.member(3)));
      for (Member member : members) {
        member.start(cluster.group());
      }
      Member old = cluster.leader();
      members.remove(old);
      for (Member follower : members) {
        LeadershipControl.of(follower.division()).allowCandidacy(false);
      }
      Member successor = members.getLast();
      LeadershipControl control = LeadershipControl.of(old.division());
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> control.matchIndex(successor.peer().getId()) == old.syncedIndex());

      LeadershipControl.of(successor.division()).allowCandidacy(true);
      synchronized (old.division()) {
        control.silence(old.division().getInfo().getCurrentTerm());
        await().atMost(TestCluster.PATIENCE).until(successor::leads);
      }
      await().atMost(TestCluster.PATIENCE).until(() -> old.applied().equals(successor.applied()));
    }
  }
}
