package io.tidemark.node.cluster.process;

import io.tidemark.core.document.RefRecord;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the free disk space of the voters with a reserve for the log and for compaction.
 *
 * <p>Every voter stores all history, whichever node proposes it. So all nodes apply the same rule:
 * history stops growing when a voter is below the reserve, and the reachable voters above it are no
 * majority. A single full disk is a failure that the cluster survives, and does not stop it.
 */
public final class DiskWatch implements DiskGuard {

  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

  /** How often {@link #poll} should run. */
  public static final long POLL_MILLIS = 5_000;

  private static final long STATUS_MILLIS_MAX = 2_000;

  /** Covers the log, a flush, and the writes until a poll notices. */
  private static final long BASE_BYTES = 512L << 20;

  /** About a tenth of a record, for compaction and the files that checkpoints still hold. */
  private static final long BYTES_PER_RECORD = 20;

  private final Supplier<CompletableFuture<List<MemberStatus>>> statuses;
  private final StateReader state;
  private final long configuredBytes;
  private volatile List<NodeName> warnedOf = List.of();
  private volatile @Nullable Problem refusal;

  /**
   * Creates a watch that allows everything until its first poll.
   *
   * @param configuredBytes the reserve; negative to derive it from the sizes of history and disk
   */
  public DiskWatch(Peers peers, StateReader state, long configuredBytes) {
    this(() -> peers.statuses(STATUS_MILLIS_MAX), state, configuredBytes);
  }

  DiskWatch(
      Supplier<CompletableFuture<List<MemberStatus>>> statuses,
      StateReader state,
      long configuredBytes) {
    this.statuses = statuses;
    this.state = state;
    this.configuredBytes = configuredBytes;
  }

  @Override
  public @Nullable Problem refusal() {
    return refusal;
  }

  /** Requests the status of all members, and evaluates it when it arrives. Never blocks. */
  public void poll() {
    long records = state.read(DiskWatch::records);
    var _ = statuses.get().thenAccept(members -> evaluate(members, records));
  }

  /** Returns the space to keep free on a disk of this size. */
  public long reserveBytes(long diskTotalBytes) {
    return reserveBytes(diskTotalBytes, state.read(DiskWatch::records));
  }

  private long reserveBytes(long diskTotalBytes, long records) {
    return configuredBytes >= 0
        ? configuredBytes
        : Math.min(BASE_BYTES + records * BYTES_PER_RECORD, diskTotalBytes / 10);
  }

  private static long records(View view) {
    return TableLimits.used(view, RefRecord.TABLE)
        + TableLimits.used(view, UnprintedSeries.TABLE)
        + TableLimits.used(view, TransactionRecord.TABLE)
        + TableLimits.used(view, IdempotencyBatch.TABLE);
  }

  private void evaluate(List<MemberStatus> members, long records) {
    List<MemberStatus> voters =
        members.stream().filter(member -> member.role() == MemberStatus.Role.VOTER).toList();
    Map<NodeName, String> low = new TreeMap<>();
    int withRoom = 0;
    for (MemberStatus voter : voters) {
      String shortage = shortage(voter, records);
      if (shortage != null) {
        low.put(voter.name(), shortage);
      } else if (voter.state() == MemberStatus.State.UP) {
        withRoom++;
      }
    }
    String cause = String.join("; ", low.values());
    boolean refusedBefore = refusal != null;
    boolean refuses = !low.isEmpty() && withRoom <= voters.size() / 2;
    refusal = refuses ? full(cause) : null;
    List<NodeName> names = List.copyOf(low.keySet());
    if (names.equals(warnedOf) && refuses == refusedBefore) {
      return;
    }
    warnedOf = names;
    if (refuses) {
      LOG.warn("{}; new refs, idempotency keys and transactions are refused", cause);
    } else if (low.isEmpty()) {
      LOG.info("no reachable voter is below its disk reserve any more");
    } else {
      LOG.warn("{}; free disk space, because a node halts when its disk is full", cause);
    }
  }

  /** Describes a member's lack of space, or returns null if it has enough or didn't report. */
  private @Nullable String shortage(MemberStatus member, long records) {
    Vitals vitals = member.process().vitals();
    if (vitals == null || vitals.diskTotalBytes() <= 0) {
      return null;
    }
    long reserve = reserveBytes(vitals.diskTotalBytes(), records);
    return vitals.diskUsableBytes() < reserve
        ? "%s has %d MiB of free disk space, less than the reserve of %d MiB"
            .formatted(
                member.name(), vitals.diskUsableBytes() >> 20, Math.ceilDiv(reserve, 1 << 20))
        : null;
  }

  private static Problem full(String cause) {
    return Problem.refused(
        Problem.Code.DISK_FULL,
        cause
            + "; new refs, idempotency keys and transactions are refused until an operator frees"
            + " space or lowers limits.disk_reserve_bytes");
  }
}
