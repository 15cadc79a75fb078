package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Storing a vote must fit into the default election timeout, even on slow disks. */
@Tag("release")
final class SlowDiskElectionTest {

  @RepeatedTest(5)
  void twoOfThreeMembersElectALeader(@TempDir Path home) throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3)) {
      for (Member member : cluster.members().subList(0, 2)) {
        member.useProperties(
            properties -> Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2)));
        member.directoryFsync().delayBy(Duration.ofMillis(800));
        member.start(cluster.group());
      }
      await()
          .atMost(Duration.ofSeconds(90))
          .until(() -> cluster.member(1).leads() || cluster.member(2).leads());
    }
  }
}
