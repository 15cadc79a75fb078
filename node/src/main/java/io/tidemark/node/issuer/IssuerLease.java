package io.tidemark.node.issuer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Gets, renews and ends the lease of this issuer process. Thread-safe. */
public final class IssuerLease {
  private static final long RETRY_MILLIS = 200;

  /** The longer pause after a rejection, because every rejected attempt adds a log entry. */
  private static final long REJECTED_RETRY_MILLIS = 2_000;

  private static final long RENEW_NANOS =
      TimeUnit.MILLISECONDS.toNanos(IssuerRecord.LEASE_MILLIS / 5);

  private final Proposer proposer;
  private final Ticker ticker;
  private final AtomicBoolean renewing = new AtomicBoolean();
  private volatile long renewedNanos;

  public IssuerLease(Proposer proposer, Ticker ticker) {
    this.proposer = proposer;
    this.ticker = ticker;
  }

  /**
   * Registers this process, retrying indefinitely.
   *
   * @param waiting receives the reason for each failed attempt
   */
  public IncarnationNumber register(IssuerCommand.Register command, Consumer<String> waiting)
      throws InterruptedException {
    while (true) {
      renewedNanos = ticker.nanos();
      Proposal proposal = proposer.propose(command, RequestContext.ofNode()).join();
      if (proposal
          instanceof Proposal.Decided(_, IssuerOutcome.Leased(IncarnationNumber number), _)) {
        proposer.register(number);
        return number;
      }
      waiting.accept("registration is pending: " + detailOf(proposal));
      Thread.sleep(proposal instanceof Proposal.Decided ? REJECTED_RETRY_MILLIS : RETRY_MILLIS);
    }
  }

  private static String detailOf(Proposal proposal) {
    return switch (proposal) {
      case Proposal.Decided(_, Outcome.Rejected rejected, _) -> rejected.detail();
      case Proposal.Decided decided -> decided.outcome().toString();
      case Proposal.Refused(String detail) -> detail;
      case Proposal.Unknown(String detail) -> detail;
    };
  }

  /** Renews the lease once a fifth of it has passed. Call it periodically. */
  public void keep() {
    if (ticker.nanos() - renewedNanos >= RENEW_NANOS) {
      renew();
    }
  }

  /** Starts a renewal, unless one is running. */
  public void renew() {
    if (renewing.compareAndSet(false, true)) {
      long started = ticker.nanos();
      var _ =
          proposer
              .propose(new IssuerCommand.Renew(), RequestContext.ofNode())
              .thenAccept(proposal -> {
                if (proposal instanceof Proposal.Decided(_, IssuerOutcome.Leased _, _)) {
                  renewedNanos = started;
                }
                renewing.set(false);
              });
    }
  }

  /** Tries once to end the lease, so that the cluster stops listing this issuer. */
  public void leave() {
    var _ = proposer.propose(new IssuerCommand.Leave(), RequestContext.ofNode()).join();
  }
}
