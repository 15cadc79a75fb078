package io.tidemark.tools.cluster.change;

import io.tidemark.tools.cluster.change.Situation.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiPredicate;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Stops a change at a {@link Step}, by blocking the leader's threads that are about to send too
 * much. They continue when this is closed.
 */
final class StopPoint implements AutoCloseable {

  private static final Map<RaftGroupId, StopPoint> OPEN = new ConcurrentHashMap<>();

  /** After so many heartbeats without the step's entry, the leader is holding that entry back. */
  private static final int HEARTBEATS_MAX = 3;

  static {
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (_, _, arguments) -> {
          if (arguments[0] instanceof AppendEntriesRequestProto request) {
            StopPoint point =
                OPEN.get(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
            if (point != null) {
              point.beforeSending(request);
            }
          }
          return true;
        });
  }

  private final RaftGroupId group;
  private final Step step;
  private final int part;
  private final long afterIndex;
  private final BiPredicate<String, String> isChosen;
  private final List<RaftConfigurationProto> joints = new ArrayList<>();
  private final Set<String> blocked = ConcurrentHashMap.newKeySet();
  private final Set<String> offered = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> heartbeats = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private long jointIndex = Long.MAX_VALUE;
  private volatile long entryIndex = Long.MAX_VALUE;
  private volatile @Nullable String leader;

  /**
   * @param part the number of joint entries that precede the step's
   * @param afterIndex the last index before the change
   * @param isChosen whether, given the leader, a follower is the step's "one"
   */
  StopPoint(
      RaftGroupId group,
      Step step,
      int part,
      long afterIndex,
      BiPredicate<String, String> isChosen) {
    this.group = group;
    this.step = step;
    this.part = part;
    this.afterIndex = afterIndex;
    this.isChosen = isChosen;
    OPEN.put(group, this);
  }

  private void beforeSending(AppendEntriesRequestProto request) {
    if (blocks(request)) {
      try {
        closed.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("the leader has stopped", e);
      }
    }
  }

  private synchronized boolean blocks(AppendEntriesRequestProto request) {
    String from = request.getServerRequest().getRequestorId().toStringUtf8();
    String to = request.getServerRequest().getReplyId().toStringUtf8();
    List<LogEntryProto> configurations =
        request.getEntriesList().stream()
            .filter(entry -> entry.hasConfigurationEntry() && entry.getIndex() > afterIndex)
            .toList();
    configurations.forEach(this::observe);
    boolean blocks =
        step == Step.ADMITTED
            ? isChosen.test(from, to) && joints.size() == part
            : configurations.stream().anyMatch(entry -> isWithheld(entry.getIndex(), from, to));
    if (blocks || configurations.stream().anyMatch(entry -> entry.getIndex() == entryIndex)) {
      leader = from;
      offered.add(to);
    } else if (leader != null && request.getEntriesCount() == 0) {
      heartbeats.merge(to, 1, Integer::sum);
    }
    if (blocks) {
      blocked.add(to);
    }
    return blocks;
  }

  private void observe(LogEntryProto entry) {
    RaftConfigurationProto configuration = entry.getConfigurationEntry();
    boolean joint = configuration.getOldPeersCount() > 0;
    if (joint && !joints.contains(configuration)) {
      joints.add(configuration);
      if (joints.size() == part + 1) {
        jointIndex = entry.getIndex();
      }
    }
    if (step != Step.ADMITTED && entry.getIndex() >= jointIndex && joint != step.isFinal()) {
      entryIndex = Math.min(entryIndex, entry.getIndex());
    }
  }

  private boolean isWithheld(long index, String from, String to) {
    return index > entryIndex || (index == entryIndex && !getsEntry(from, to));
  }

  private boolean getsEntry(String from, String to) {
    return isChosen.test(from, to) ? step.isAtOne() : step.isAtOthers();
  }

  /**
   * Returns whether every follower that is to get the step's entry has it, or is blocked. The
   * leader may also hold it back from the leaver.
   */
  boolean isReached(List<Machine> followers, @Nullable Machine leaver) {
    String from = leader;
    return from != null
        && followers.stream()
            .filter(each -> getsEntry(from, each.name()) && !blocked.contains(each.name()))
            .filter(each -> !each.equals(leaver) || !isHeldBackFrom(each.name()))
            .flatMap(each -> each.raft().stream())
            .allMatch(raft -> raft.getRaftLog().getFlushIndex() >= entryIndex);
  }

  private boolean isHeldBackFrom(String follower) {
    return !offered.contains(follower) && heartbeats.getOrDefault(follower, 0) >= HEARTBEATS_MAX;
  }

  /** Returns the leader that has reached the step. */
  @Nullable String leader() {
    return leader;
  }

  @Override
  public void close() {
    OPEN.remove(group);
    closed.countDown();
  }
}
