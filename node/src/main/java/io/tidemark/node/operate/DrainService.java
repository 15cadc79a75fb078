package io.tidemark.node.operate;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.DrainListener;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drains and resumes this node, one change at a time, on a dedicated thread.
 *
 * <ol>
 *   <li>A drained node issues no IDs. It reports itself as drained before its final check that
 *       another member is serving. So if two nodes are drained concurrently, they can't both rely
 *       on the other.
 *   <li>A drained node still campaigns, because its log may be the only one that is recent enough
 *       to win. The leadership policy then moves leadership on, if another voter can take over.
 * </ol>
 */
public final class DrainService implements DrainControl {

  private static final Logger LOG = LoggerFactory.getLogger(DrainService.class);

  private static final long STATUS_MILLIS_MAX = 800;

  /** Enough for a probe and a transfer. */
  private static final long HAND_OVER_MILLIS_MAX = 3_000;

  private final NodeName self;
  private final long requestMillisMax;
  private final Work work;
  private final DrainListener leadership;
  private final Peers peers;
  private final Executor thread;
  private volatile boolean drained;

  /** The work that stops while the node is drained. */
  public interface Work {

    /** Returns whether the node has started serving. */
    boolean isOpen();

    /**
     * Stops issuing IDs, lets pending requests finish, and burns reserved IDs.
     *
     * @param why the error for new requests
     * @param millisMax how long to wait for pending requests
     * @return whether they all finished in time
     */
    boolean pause(Problem why, long millisMax) throws InterruptedException;

    /** Resumes issuing IDs, from new reservations. */
    void resume();
  }

  /**
   * Creates the service for a node that is not drained.
   *
   * @param thread used only by this service; the caller shuts it down
   */
  public DrainService(
      NodeConfig config, Work work, DrainListener leadership, Peers peers, Executor thread) {
    this.self = config.name();
    this.requestMillisMax = config.limits().get(Limit.REQUEST_MILLIS_MAX);
    this.work = work;
    this.leadership = leadership;
    this.peers = peers;
    this.thread = thread;
  }

  /** Returns whether the node is drained. */
  public boolean isDrained() {
    return drained;
  }

  @Override
  public CompletableFuture<DrainResult> drain(boolean force) {
    return submit(() -> doDrain(force));
  }

  @Override
  public CompletableFuture<DrainResult> resume() {
    return submit(this::doResume);
  }

  private CompletableFuture<DrainResult> submit(Supplier<DrainResult> change) {
    try {
      return CompletableFuture.supplyAsync(change, thread);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(stopping());
    }
  }

  private DrainResult doDrain(boolean force) {
    if (drained) {
      return DrainResult.done("");
    }
    if (!work.isOpen()) {
      return DrainResult.refused(Verdict.NOT_SERVING, "%s is not serving yet".formatted(self));
    }
    if (!force && successors().isEmpty()) {
      return lastServing();
    }
    drained = true;
    if (!force && successors().isEmpty()) {
      drained = false;
      return lastServing();
    }
    return pause();
  }

  private DrainResult pause() {
    boolean quiet;
    try {
      quiet = work.pause(drained(self), requestMillisMax);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return stopping();
    }
    LOG.info("node {} is drained until it is resumed", self);
    String leading = awaitSuccessor();
    return DrainResult.done(
        quiet ? leading : "requests were still pending after %d ms".formatted(requestMillisMax));
  }

  private DrainResult doResume() {
    if (drained) {
      work.resume();
      leadership.resumed();
      drained = false;
      LOG.info("node {} serves again", self);
    }
    return DrainResult.done("");
  }

  /** Returns the error that the clients of a drained node get. */
  public static Problem drained(NodeName node) {
    return Problem.unavailable(
        Problem.Code.DRAINING, "%s is drained; retry on another node".formatted(node));
  }

  private DrainResult stopping() {
    return DrainResult.refused(Verdict.NOT_SERVING, "%s is stopping".formatted(self));
  }

  private DrainResult lastServing() {
    return DrainResult.refused(
        Verdict.LAST_SERVING,
        "no other voter serves, so draining %s would stop all issuing; force it if that is intended"
            .formatted(self));
  }

  /** Waits until this node doesn't lead. Returns why it still does, or an empty string. */
  private String awaitSuccessor() {
    CompletableFuture<Void> replaced = leadership.drained();
    if (!replaced.isDone() && successors().isEmpty()) {
      return "it is still the leader, because no other voter serves";
    }
    return replaced
        .orTimeout(HAND_OVER_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .handle((_, timeout) ->
            timeout == null
                ? ""
                : "it is still the leader, until another voter can take over (see: tidemark"
                    + " cluster findings)")
        .join();
  }

  /** Returns the other voters that are serving. */
  private List<MemberStatus> successors() {
    return peers.statuses(STATUS_MILLIS_MAX).join().stream()
        .filter(member -> !member.name().equals(self))
        .filter(member -> member.role() == MemberStatus.Role.VOTER && member.serves())
        .toList();
  }
}
