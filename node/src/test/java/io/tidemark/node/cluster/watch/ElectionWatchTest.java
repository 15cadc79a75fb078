package io.tidemark.node.cluster.watch;

import static io.tidemark.node.cluster.watch.ElectionWatch.QUIET_MILLIS;
import static io.tidemark.node.cluster.watch.ElectionWatch.REPEAT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.Voters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ElectionWatchTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N3 = new NodeName("n3");
  private static final Voters THREE = new Voters(Set.of(N1, N2, N3), Set.of());

  private final List<String> lines = new ArrayList<>();
  private final ElectionWatch watch = new ElectionWatch(0, lines::add);

  @Test
  void anOrdinaryFailoverIsNotReported() {
    watch.poll(QUIET_MILLIS, N1, THREE, Set.of(N1, N2));
    watch.poll(2 * QUIET_MILLIS - 1, null, THREE, Set.of(N2, N3));

    assertEquals(List.of(), lines);
  }

  @Test
  void aLeaderThatIsGoneIsReportedOnceAMinute() {
    watch.poll(QUIET_MILLIS, N1, THREE, Set.of(N2));
    watch.poll(QUIET_MILLIS + REPEAT_MILLIS - 1, N1, THREE, Set.of(N2));
    assertEquals(1, lines.size());

    watch.poll(QUIET_MILLIS + REPEAT_MILLIS, null, THREE, Set.of(N2, N3));
    assertTrue(lines.getLast().endsWith("in their logs, or start [n1]"), lines::toString);
  }

  @Test
  void duringAChangeBothMajoritiesAreNamed() {
    watch.poll(QUIET_MILLIS, null, new Voters(THREE.current(), Set.of(N1, N2)), Set.of(N2, N3));

    assertEquals(
        List.of(
            "there is no leader; an election needs 2 of [n1, n2, n3] and, while the members change,"
                + " 2 of [n1, n2]. The votes of [n1] are missing; start these nodes, or repair the"
                + " network to them"),
        lines);
  }
}
