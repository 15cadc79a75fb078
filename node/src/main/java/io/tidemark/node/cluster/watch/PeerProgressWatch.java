package io.tidemark.node.cluster.watch;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.log.StateReader;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the progress of the other members each time it is polled. Thread-safe. */
public final class PeerProgressWatch {

  private static final Logger LOG = LoggerFactory.getLogger(PeerProgressWatch.class);

  private final StateReader state;
  private final Supplier<SortedMap<NodeName, Long>> heldIndexes;
  private final PeerProgressStore progressStore;

  /** Reads this node's applied state. */
  @FunctionalInterface
  public interface StateReader {
    <R> R read(Function<? super View, R> query);
  }

  public PeerProgressWatch(
      StateReader state,
      Supplier<SortedMap<NodeName, Long>> heldIndexes,
      PeerProgressStore progressStore) {
    this.state = state;
    this.heldIndexes = heldIndexes;
    this.progressStore = progressStore;
  }

  /** Records the current progress in memory, which works even while the disk hangs. */
  public void poll() {
    state.read(PeerProgressWatch::incarnations).forEach(progressStore::record);
    Membership members = state.read(view -> view.cluster().members());
    heldIndexes
        .get()
        .forEach((node, held) -> {
          // Ratis also reports 0 for a member that it has never heard from, and it includes
          // joining nodes whose
          // addition may be aborted.
          if (held > 0 && members.contains(node)) {
            progressStore.record(node, new ObservedProgress(0, "", held));
          }
        });
  }

  /** Like {@link #poll}, but keeps the earlier observations if the replica has stopped. */
  public void pollIfReadable() {
    try {
      poll();
    } catch (IllegalStateException e) {
      LOG.debug("the progress of other nodes could not be read", e);
    }
  }

  /** Records the current progress, and writes it to disk. If that fails, the next call retries. */
  public void save() {
    poll();
    try {
      progressStore.save();
    } catch (IOException e) {
      LOG.warn("the observed progress of other nodes could not be saved", e);
    }
  }

  private static SortedMap<NodeName, ObservedProgress> incarnations(View view) {
    SortedMap<NodeName, ObservedProgress> progress = new TreeMap<>();
    view.cluster()
        .current()
        .forEach((node, number) -> {
          IncarnationRecord incarnation = view.table(IncarnationRecord.TABLE).get(number);
          progress.put(
              node,
              new ObservedProgress(
                  number.value(), incarnation == null ? "" : incarnation.processNonce(), -1));
        });
    return progress;
  }
}
