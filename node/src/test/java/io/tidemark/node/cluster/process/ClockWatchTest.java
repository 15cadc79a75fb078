package io.tidemark.node.cluster.process;

import static io.tidemark.node.cluster.peer.FakePeers.N1;
import static io.tidemark.node.cluster.peer.FakePeers.N2;
import static io.tidemark.node.cluster.peer.FakePeers.N3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClockWatchTest {

  private static final long NOW = 1_797_606_462_000L;
  private static final long HOUR = 3_600_000;

  private final FakePeers peers = new FakePeers();
  private final ClockWatch watch = new ClockWatch(N1, peers, () -> 0);

  private static MemberStatus clock(NodeName name, long millis) {
    return new MemberStatus(
        name,
        MemberStatus.Role.VOTER,
        millis < 0 ? MemberStatus.State.DOWN : MemberStatus.State.UP,
        "h:1",
        new ProcessStatus(null, null, millis, null),
        RaftStatus.UNKNOWN,
        true,
        "",
        false);
  }

  private String explained(long own, long second, long third) {
    peers.statuses = List.of(clock(N1, own), clock(N2, second), clock(N3, third));
    watch.poll();
    return watch.explained(ClockWatch.WINDOWLESS);
  }

  @Test
  void onlyANodeWhoseClockIsHoursOffAddsThatToTheReason() {
    assertEquals(
        ClockWatch.WINDOWLESS
            + "; also, its clock is 5 h 0 min ahead of the other voters'; check its time"
            + " synchronisation",
        explained(NOW + 5 * HOUR - 2, NOW, NOW + 3));
    assertEquals(
        ClockWatch.WINDOWLESS
            + "; also, its clock is 2 h 0 min behind the other voters'; check its time"
            + " synchronisation",
        explained(NOW - 2 * HOUR, NOW, -1));
    assertEquals(ClockWatch.WINDOWLESS, explained(NOW, NOW + 5 * HOUR, NOW), "another one is off");
    assertEquals(ClockWatch.WINDOWLESS, explained(NOW, -1, -1), "no other clock to compare with");
    assertEquals(ClockWatch.WINDOWLESS, explained(NOW, NOW + 900, NOW - 900));
  }

  @Test
  void otherProblemsAreStillReported() {
    var _ = explained(NOW + 5 * HOUR, NOW, NOW);
    assertEquals("", watch.explained(""));
    assertEquals(
        "catching up; also, its clock is 5 h 0 min ahead of the other voters'; check its time"
            + " synchronisation",
        watch.explained("catching up"));
  }
}
