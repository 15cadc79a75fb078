package io.tidemark.node.cluster.process;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Registers this process as the node's current incarnation, retrying indefinitely. The process's
 * random nonce makes retries idempotent.
 */
public final class Registration {

  private static final long RETRY_MILLIS = 100;

  /** The longer pause after a rejection, because every rejected attempt adds a log entry. */
  private static final long REFUSED_RETRY_MILLIS = 5_000;

  private final Proposer proposer;
  private final ScheduledExecutorService scheduler;
  private final String processNonce;
  private final ClusterSecret offer;
  private final LevelAnnouncement announcement;
  private final CompletableFuture<IncarnationNumber> registered = new CompletableFuture<>();
  private volatile String notReadyReason = "not registered yet";

  /**
   * Creates a registration without starting it.
   *
   * @param processNonce identifies this process
   * @param offer the secret that the cluster adopts if it has none
   */
  public Registration(
      Proposer proposer,
      ScheduledExecutorService scheduler,
      String processNonce,
      ClusterSecret offer,
      LevelAnnouncement announcement) {
    this.proposer = proposer;
    this.scheduler = scheduler;
    this.processNonce = processNonce;
    this.offer = offer;
    this.announcement = announcement;
  }

  /** Starts registering. The future completes on one of the log's threads. */
  public CompletableFuture<IncarnationNumber> start() {
    attempt();
    return registered;
  }

  /** Returns why the process is not registered yet. */
  public String notReadyReason() {
    return notReadyReason;
  }

  private void attempt() {
    var _ =
        announcement
            .level()
            .thenAccept(level -> level.ifPresentOrElse(this::propose, this::awaitLevel))
            .exceptionally(this::fail);
  }

  private @Nullable Void fail(Throwable thrown) {
    registered.completeExceptionally(thrown);
    return null;
  }

  private void awaitLevel() {
    notReadyReason =
        "registration is pending: no majority has confirmed the cluster's feature level";
    var _ = scheduler.schedule(this::attempt, RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void propose(int level) {
    var _ =
        proposer
            .propose(
                new IncarnationCommand.RegisterIncarnation(processNonce, offer, level),
                RequestContext.ofNode())
            .thenAccept(this::conclude)
            .exceptionally(this::fail);
  }

  private void conclude(Proposal proposal) {
    if (proposal
        instanceof
        Proposal.Decided(
            _,
            IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, _),
            _)) {
      proposer.register(number);
      notReadyReason = "";
      registered.complete(number);
      return;
    }
    notReadyReason =
        switch (proposal) {
          case Proposal.Decided decided -> "registration refused: " + decided.outcome();
          case Proposal.Refused(String detail) -> "registration is pending: " + detail;
          case Proposal.Unknown(String detail) -> "registration is pending: " + detail;
        };
    long pause = proposal instanceof Proposal.Decided ? REFUSED_RETRY_MILLIS : RETRY_MILLIS;
    var _ = scheduler.schedule(this::attempt, pause, TimeUnit.MILLISECONDS);
  }
}
