package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One member is down, and another takes longer to store its vote than an election lasts. */
@Tag("slow")
@Timeout(120)
final class LateVoterTest {

  private TestCluster cluster;

  @BeforeEach
  void createCluster(@TempDir Path home) {
    cluster = new TestCluster(home, 3);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aVoteThatAlsoOutlastsItsRequestElectsALeaderWhichNamesTheVoter() throws IOException {
    Member candidate = cluster.member(1);
    Member voter = cluster.member(2);
    voter.appointAsFollower();
    voter.start(cluster.group());
    voter.directoryFsync().delayBy(Duration.ofMillis(RaftSettings.REQUEST_MILLIS + 300));
    candidate.start(cluster.group());

    await().atMost(Duration.ofSeconds(90)).until(() -> candidate.division().getInfo().isLeader());
    voter.directoryFsync().delayBy(Duration.ZERO);
    assertEquals(Set.of("n2"), VoteRequests.of(candidate.division()).lateVoters());
    assertEquals(candidate, cluster.leader());
  }
}
