package io.tidemark.node.peer;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Three members, of which some have applied whatever they are asked for. */
public final class FakePeers implements Peers {

  public static final NodeName N1 = new NodeName("n1");
  public static final NodeName N2 = new NodeName("n2");
  public static final NodeName N3 = new NodeName("n3");

  private volatile List<NodeName> upToDate = List.of(N2, N1, N3);

  /** What becomes of handing over leadership. */
  public volatile LeadershipTransfer handover = new LeadershipTransfer.Failed("nobody leads");

  /** What comes of going off duty and back. */
  public volatile CompletableFuture<DrainControl.DrainResult> duty =
      CompletableFuture.completedFuture(DrainControl.DrainResult.done(""));

  /** What comes of taking a snapshot. */
  public volatile CompletableFuture<SnapshotResult> snapshot = new CompletableFuture<>();

  /** Who was to go off duty or come back. */
  public final List<String> drains = new CopyOnWriteArrayList<>();

  /** Whom leadership was to be handed to. */
  public final List<Optional<NodeName>> asked = new CopyOnWriteArrayList<>();

  /** What is told of the members. */
  public volatile List<MemberStatus> statuses = List.of();

  private final Queue<List<MemberStatus>> first = new ConcurrentLinkedQueue<>();

  @Override
  public Map<NodeName, CompletableFuture<Long>> voterClocks(long timeoutMillis) {
    return Map.of();
  }

  public void upToDate(NodeName... members) {
    upToDate = List.of(members);
  }

  /** What is told of the members the next time, and then no more. */
  public void statusesOnce(List<MemberStatus> next) {
    first.add(next);
  }

  @Override
  public CompletableFuture<List<MemberStatus>> statuses(long timeoutMillis) {
    List<MemberStatus> once = first.poll();
    return CompletableFuture.completedFuture(once == null ? statuses : once);
  }

  @Override
  public CompletableFuture<List<NodeName>> applied(LogPosition position, long timeoutMillis) {
    return CompletableFuture.completedFuture(upToDate);
  }

  @Override
  public CompletableFuture<LeadershipTransfer> handOver(Optional<NodeName> to, long timeoutMillis) {
    asked.add(to);
    return CompletableFuture.completedFuture(handover);
  }

  @Override
  public CompletableFuture<DrainControl.DrainResult> drain(
      NodeName member, boolean drained, boolean force, long timeoutMillis) {
    drains.add("%s %s %s".formatted(member, drained ? "off" : "on", force ? "by force" : "if fit"));
    return duty;
  }

  @Override
  public CompletableFuture<SnapshotResult> takeSnapshot(NodeName member, long timeoutMillis) {
    return snapshot;
  }

  @Override
  public CompletableFuture<Optional<PendingMember>> pending(long timeoutMillis) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public List<NodeName> members() {
    return List.of(N1, N2, N3);
  }
}
