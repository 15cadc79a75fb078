package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.service.request.Problem;
import io.tidemark.store.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DiskWatchTest {
  private static final long MIB = 1 << 20;
  private static final long DOWN = -1;

  private final MemoryStore store = new MemoryStore();
  private final List<MemberStatus> members = new ArrayList<>();

  private DiskWatch watch(long reserveBytes) {
    return new DiskWatch(
        () -> CompletableFuture.completedFuture(members), store::read, reserveBytes);
  }

  private @Nullable Problem poll(DiskWatch watch, long totalMib, long... freeMib) {
    members.clear();
    for (long free : freeMib) {
      members.add(member(MemberStatus.Role.VOTER, totalMib, free));
    }
    members.add(member(MemberStatus.Role.LISTENER, totalMib, 0));
    watch.poll();
    return watch.refusal();
  }

  private MemberStatus member(MemberStatus.Role role, long totalMib, long freeMib) {
    boolean up = freeMib != DOWN;
    return new MemberStatus(
        new NodeName("n" + (members.size() + 1)),
        role,
        up ? MemberStatus.State.UP : MemberStatus.State.DOWN,
        "",
        new ProcessStatus(
            null,
            null,
            1,
            up
                ? new Vitals(
                    false, freeMib * MIB, totalMib * MIB, 0, 0, null, null, null, null, false, null)
                : null),
        new RaftStatus(null, null, 1, 1, 1, MemberHealth.UNKNOWN),
        up,
        "",
        false);
  }

  @Test
  void historyStopsWhenTheVotersWithRoomAreNoMajorityAndResumesWithSpace() {
    DiskWatch watch = watch(-1);
    assertNull(poll(watch, 100_000, 10, 9_000, 9_000));
    Problem full = poll(watch, 100_000, 10, 9_000, 511);
    assertNotNull(full);
    assertEquals(Problem.Code.DISK_FULL, full.code());
    assertTrue(
        full.detail()
            .contains("n3 has 511 MiB of free disk space, less than the reserve of 512 MiB"),
        full.detail());
    assertNotNull(poll(watch, 100_000, 10, 9_000, DOWN));
    assertNull(poll(watch, 100_000, 10, 9_000, 512));
  }

  @Test
  void unreachableVotersAndUnknownDisksAreNoLackOfSpace() {
    assertNull(poll(watch(-1), 100_000, 9_000, DOWN, DOWN));
    assertNull(poll(watch(MIB), 0, 0));
  }

  @Test
  void theAutomaticReserveGrowsWithTheHistoryUpToATenthOfTheDisk() {
    assertNull(poll(watch(-1), 96, 10));
    assertNotNull(poll(watch(-1), 96, 9));
    store.writeOnly(tables ->
        tables.table(IdempotencyCount.TABLE).put(OneRow.KEY, new IdempotencyCount(100 * MIB)));
    assertNull(poll(watch(-1), 100_000, 2_512));
    assertNotNull(poll(watch(-1), 100_000, 2_511));
  }

  @Test
  void aConfiguredReserveIsTakenAsItIs() {
    assertNull(poll(watch(0), 100, 0));
    assertNotNull(poll(watch(50 * MIB), 100, 49));
  }
}
