package io.tidemark.node.access;

import io.tidemark.access.AccessMode;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.Attempts;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node that has a root key file from serving an open cluster by accident. The node must not
 * serve requests until this {@linkplain #isDone is done}.
 *
 * <ol>
 *   <li>A founder proposes the key that the founders agreed on, until its applied state contains an
 *       access record. The first proposal wins.
 *   <li>A restored node proposes its key until access is enforced, because the backup may be from
 *       before that was turned on. The key itself is stored only if the backup never had one.
 *   <li>Any other node stops if it has caught up and the cluster never had a root key. Installing
 *       the key would lock out the cluster's clients.
 * </ol>
 */
public final class AccessBootstrap {

  private final NodeName self;
  private final @Nullable RootKey root;
  private final @Nullable Path file;
  private final Proposer proposer;
  private final StateReader state;
  private final ScheduledExecutorService scheduler;
  private final CountDownLatch caughtUp = new CountDownLatch(1);
  private volatile boolean done;

  /**
   * Creates the bootstrap; {@link #start} runs it.
   *
   * @param root the key that this node must install; null if there is none
   * @param file the root key file, if it exists
   */
  public AccessBootstrap(
      NodeName self,
      @Nullable RootKey root,
      @Nullable Path file,
      Proposer proposer,
      StateReader state,
      ScheduledExecutorService scheduler) {
    this.self = self;
    this.root = root;
    this.file = file;
    this.proposer = proposer;
    this.state = state;
    this.scheduler = scheduler;
  }

  /** Returns whether this node has the initial access state, or needs none. */
  public boolean isDone() {
    if (!done && ((root == null && file == null) || state.read(this::isInitialized))) {
      done = true;
    }
    return done;
  }

  /** Returns what the node waits for until {@link #isDone}. */
  public String waitsFor() {
    return root == null
        ? "catching up with the log"
        : "the root key is installed once all voters have registered";
  }

  /**
   * Returns a future that completes once {@link #isDone}. The process must be registered, and have
   * caught up.
   */
  public CompletableFuture<Void> start() {
    caughtUp.countDown();
    return Attempts.until(this::isDone, this::install, scheduler);
  }

  /**
   * Refuses a root key file that has no effect. Waits for {@link #start} if the applied state can't
   * tell yet.
   */
  public void requireEffectiveFile() throws StartRefusedException, InterruptedException {
    if (root != null || isDone()) {
      return;
    }
    caughtUp.await();
    if (!isDone()) {
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT,
          "root_key_file %s exists, but the cluster never had a root key, so it serves everybody; that file closes only a new or restored cluster. Start the node without root_key_file. Then, to require keys, run 'tidemark access enable' on its machine"
              .formatted(file));
    }
  }

  /** Without a key, this only waits: one can still arrive before the start is refused. */
  private CompletableFuture<?> install() {
    // The level rises once every member is registered. Each earlier proposal would add a log entry.
    if (root == null
        || state.read(view -> view.cluster().featureLevel()) < FeatureLevel.SERVED_MIN) {
      return CompletableFuture.completedFuture(null);
    }
    RequestContext context =
        state.read(AccessBootstrap::isRestored)
            ? new RequestContext(Caller.ofDisk(self.value()), "")
            : RequestContext.ofNode();
    return proposer.propose(new AccessCommand.BootstrapAccess(root.id(), root.secret()), context);
  }

  private boolean isInitialized(View view) {
    return (root != null && isRestored(view))
        ? AccessRecord.of(view).mode() == AccessMode.ENFORCE
        : hasAccessRecord(view);
  }

  /** Returns whether the state comes from a backup. */
  public static boolean isRestored(View view) {
    return view.cluster().epoch() > 1;
  }

  private static boolean hasAccessRecord(View view) {
    return view.table(AccessRecord.TABLE).get(OneRow.KEY) != null;
  }
}
