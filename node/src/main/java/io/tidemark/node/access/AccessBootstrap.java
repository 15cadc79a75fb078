package io.tidemark.node.access;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Installs the root key that the founding members of a new cluster agreed on. Each member proposes
 * it after every start, until its applied state contains an access record; the first proposal wins.
 * Until then the node must not serve requests.
 */
public final class AccessBootstrap {

  private static final long RETRY_MILLIS = 100;

  private final @Nullable RootKey root;
  private final Proposer proposer;
  private final StateReader state;
  private final ScheduledExecutorService scheduler;
  private final CompletableFuture<Void> founded = new CompletableFuture<>();

  /**
   * Creates the bootstrap; {@link #start} runs it.
   *
   * @param root the initial root key; null if there is nothing to wait for
   */
  public AccessBootstrap(
      @Nullable RootKey root,
      Proposer proposer,
      StateReader state,
      ScheduledExecutorService scheduler) {
    this.root = root;
    this.proposer = proposer;
    this.state = state;
    this.scheduler = scheduler;
  }

  /** Returns whether this node has the initial access state, or needs none. */
  public boolean isDone() {
    return root == null || founded.isDone() || state.read(AccessBootstrap::hasAccessRecord);
  }

  /** Returns a future that completes once {@link #isDone}. The process must be registered. */
  public CompletableFuture<Void> start() {
    attempt();
    return founded;
  }

  private void attempt() {
    if (root == null || isDone()) {
      founded.complete(null);
      return;
    }
    boolean known = state.read(view -> view.cluster().featureLevel() >= FeatureLevel.ACCESS);
    if (!known) { // Wait until every founding member is registered; each rejected proposal would
      // add a log entry.
      retry();
      return;
    }
    var _ =
        proposer
            .propose(
                new AccessCommand.BootstrapAccess(root.id(), root.secret()),
                RequestContext.ofNode())
            .thenAccept(proposal -> retry());
  }

  private void retry() {
    var _ = scheduler.schedule(this::attempt, RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static boolean hasAccessRecord(View view) {
    return view.table(AccessRecord.TABLE).get(OneRow.KEY) != null;
  }
}
