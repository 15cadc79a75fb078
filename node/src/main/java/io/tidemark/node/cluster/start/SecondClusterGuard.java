package io.tidemark.node.cluster.start;

import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.node.cluster.exchange.MemberCall;
import io.tidemark.node.cluster.formation.ForeignCalls;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps founders that lost their disks from running a second cluster beside the members that were
 * added later, which call them several times a second.
 *
 * <ol>
 *   <li>An empty founder forms no cluster if another one has called it. A sole founder has no peers
 *       to wait for, so it first listens for {@link #EMPTY_MILLIS}.
 *   <li>A founder listens for another {@link #FORMED_MILLIS} before it first registers, while the
 *       rest of the node starts.
 *   <li>A founder that serves halts only on stronger evidence; see {@link #evidence}.
 *   <li>The verdict is recorded in the data directory, so a restart during a partition can't undo
 *       it.
 * </ol>
 *
 * <p>A restored cluster is exempt from 2 and 3: it replaces the old one on purpose. A temporary
 * node doesn't wait. Used by the starting thread, and then by one other.
 */
public final class SecondClusterGuard {

  private static final Logger LOG = LoggerFactory.getLogger(SecondClusterGuard.class);

  private static final long EMPTY_MILLIS = 500;
  private static final long FORMED_MILLIS = 1_000;

  /** Covers the members of an earlier release, which may call only every few seconds. */
  private static final long YOUNG_MILLIS = 60_000;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final ForeignCalls calls;
  private final Ticker ticker;
  private long listeningSinceNanos;
  private boolean formingCluster;
  private boolean halted;
  private BooleanSupplier restored = () -> false;

  /** The Raft port must be bound already. */
  public SecondClusterGuard(
      NodeConfig config, DataDirectory directory, ForeignCalls calls, Ticker ticker) {
    this.config = config;
    this.directory = directory;
    this.calls = calls;
    this.ticker = ticker;
    this.listeningSinceNanos = ticker.nanos();
  }

  /** Refuses a directory that was found to hold a second cluster. */
  public void requireNoVerdict() throws IOException, StartRefusedException {
    Optional<String> other = directory.otherClusterId();
    Optional<Identity> identity = directory.identity();
    if (other.isEmpty() || identity.isEmpty()) {
      return;
    }
    if (!identity.get().clusterId().equals(other.get())) {
      throw new StartRefusedException(Kind.CONFLICT, formedAgain(other.get()));
    }
    directory.forgetOtherCluster(); // The lost files were put back.
  }

  /** Listens before an empty node takes part in forming a cluster; records one that has called. */
  void listenWhileEmpty() throws IOException, InterruptedException {
    listen(config.peers().size() == 1 ? EMPTY_MILLIS : 0);
    Optional<MemberCall> call = calls.any(null);
    if (call.isPresent()) {
      record(call.get());
    }
  }

  /** Returns the refusal for an empty node that the given cluster has called. */
  StartRefusedException refusalWhileEmpty(String clusterId) {
    return new StartRefusedException(
        Kind.CONFLICT,
        "the data directory of node %s is empty, but cluster %s has called it as a member, and a second cluster would issue the same IDs again; restore the directory, or %s. If that cluster is not to run any more, stop all its nodes and delete %s"
            .formatted(config.name(), clusterId, rejoin(), directory.otherCluster()));
  }

  /**
   * To be called once Raft listens on the port.
   *
   * @param beganWithRestore whether this node's cluster did; a joining node learns that later
   */
  public void raftStarted(BooleanSupplier beganWithRestore) {
    Identity identity = directory.identity().orElseThrow();
    listeningSinceNanos = ticker.nanos();
    restored = beganWithRestore;
    formingCluster =
        identity.phase() == Identity.Phase.FORMED
            && identity.incarnation() == 0
            && !restored.getAsBoolean();
  }

  /** Returns once this node may register. Only a founder that has never registered waits. */
  public void listenBeforeServing() throws StartRefusedException, InterruptedException {
    if (formingCluster) {
      listen(FORMED_MILLIS);
      Optional<MemberCall> call = evidence();
      if (call.isPresent()) {
        recordIfPossible(call.get());
        throw new StartRefusedException(Kind.CONFLICT, formedAgain(call.get().clusterId()));
      }
    }
  }

  /** Halts this node if it runs a second cluster. Called at short intervals. */
  public void poll(FaultHandler faults) {
    Optional<MemberCall> call = halted ? Optional.empty() : evidence();
    if (call.isEmpty() || restored.getAsBoolean()) {
      return;
    }
    halted = true;
    recordIfPossible(call.get());
    faults.halt(new Fault(Fault.Cause.REMOVED, formedAgain(call.get().clusterId()), null));
  }

  /**
   * Once the node has registered, a stray call must not stop it. The other cluster must then have
   * it as a member under this name and address, and after the first minute also a lasting leader. A
   * cluster whose members have changed is one that its operator knows of.
   */
  private Optional<MemberCall> evidence() {
    Identity identity = directory.identity().orElseThrow();
    String own = identity.clusterId();
    if (!config.mayForm()
        || identity.phase() != Identity.Phase.FORMED
        || !identity.members().peers().keySet().equals(config.peers().keySet())) {
      return Optional.empty();
    }
    if (formingCluster && identity.incarnation() == 0) {
      return calls.any(own);
    }
    return formingCluster && listenedMillis() < YOUNG_MILLIS
        ? calls.asMember(own)
        : calls.asMemberOfWorkingCluster(own);
  }

  private void listen(long millis) throws InterruptedException {
    if (!config.start().temporary()) {
      TimeUnit.MILLISECONDS.sleep(millis - listenedMillis());
    }
  }

  private long listenedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - listeningSinceNanos);
  }

  private void record(MemberCall call) throws IOException {
    LOG.warn(
        "node {} of cluster {} calls node {} as a member of that cluster",
        call.caller(),
        call.clusterId(),
        config.name());
    directory.recordOtherCluster(call.clusterId());
  }

  private void recordIfPossible(MemberCall call) {
    try {
      record(call);
    } catch (IOException e) {
      LOG.error("can't write {}; do not start this node again", directory.otherCluster(), e);
    }
  }

  private String formedAgain(String other) {
    Identity identity = directory.identity().orElseThrow();
    return "node %s has formed cluster %s, but cluster %s has called it as a member: it lost its data and formed a second cluster, %s; give it an empty data directory, %s. If the two clusters are unrelated, stop the other one or remove this node from it, and delete %s"
        .formatted(
            config.name(),
            identity.clusterId(),
            other,
            identity.incarnation() == 0
                ? "which would issue the same IDs again"
                : "whose IDs may repeat those of the first. Keep a copy of %s, which records what it reserved"
                    .formatted(directory.root()),
            rejoin(),
            directory.otherCluster());
  }

  private String rejoin() {
    return "start the node with --join existing and that cluster's members in --peers, and run:"
        + " tidemark member rejoin "
        + config.name();
  }
}
