package io.tidemark.node.access;

import io.tidemark.access.AccessMode;
import io.tidemark.clock.Ticker;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.Recurring;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's {@link Authorizer} and its background work, on a member or on an issuer. */
public final class Authorization {
  private static final Logger LOG = LoggerFactory.getLogger(Authorization.class);
  private static final long SWEEP_MILLIS = 1_000;
  private static final long USE_MILLIS = 60_000;
  private static final long REFUSALS_MILLIS = 60_000;

  /** How often callers on open connections are re-authenticated, so that key use is recorded. */
  private static final long RENEW_MILLIS = 20 * 60_000;

  private final AccessState known;
  private final Authorizer authorizer;

  /** How a node reaches the cluster. */
  public record Cluster(
      ClientCommands commands,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      Confirmation confirmation,
      Ticker ticker,
      InstantSource wall) {}

  private Authorization(
      AccessState known, TokenState tokens, Cluster cluster, int lookupsPerSecondMax) {

    this.known = known;
    this.authorizer =
        new Authorizer(
            known,
            tokens,
            () -> cluster.quorumRead().confirm(cluster.leaderTracker().deadlineNanos()),
            command ->
                cluster
                    .commands()
                    .untilDecided(RequestContext.ofNode(), command, AccessOutcome.class),
            freshness(cluster.confirmation(), cluster.leaderTracker(), cluster.ticker()),
            tenant -> shares(cluster.commands(), tenant),
            lookupsPerSecondMax,
            cluster.ticker(),
            cluster.wall());
  }

  static Authorization ofMember(AccessState known, TokenState tokens, Cluster cluster) {
    return new Authorization(known, tokens, cluster, LookupLimiter.MEMBER_PER_SECOND_MAX);
  }

  /** Creates the authorization of a node that loads keys on demand. */
  public static Authorization ofIssuer(AccessState known, TokenState tokens, Cluster cluster) {
    return new Authorization(known, tokens, cluster, LookupLimiter.ISSUER_PER_SECOND_MAX);
  }

  public Authorizer authorizer() {
    return authorizer;
  }

  /** Returns the token issuers of which an unknown key was seen since the last call. */
  public Set<TokenIssuerName> takeStaleTokenIssuers() {
    return authorizer.unknownKeys().takeWanted();
  }

  /** Logs a warning if access is off and other machines can reach the HTTP address. */
  public void warnIfOpen(HostPort http) {
    if (known.access().mode() == AccessMode.OFF && !http.isLoopback()) {
      LOG.warn(
          "access is off: any client that can reach {} has full access; 'tidemark access enable'"
              + " changes that, see docs/operations/security.md",
          http);
    }
  }

  /** Starts the periodic tasks. */
  public void start(ScheduledExecutorService scheduler, Proposer proposer) {
    ApiKeyUsageReporter use = new ApiKeyUsageReporter(authorizer, known, proposer);
    Recurring.run(scheduler, "expire keys", SWEEP_MILLIS, authorizer::sweep);
    Recurring.run(scheduler, "report keys in use", USE_MILLIS, use::report);
    Recurring.run(scheduler, "report more keys in use", SWEEP_MILLIS, use::reportNext);
    Recurring.run(
        scheduler, "record refused requests", REFUSALS_MILLIS, () -> recordRefusals(proposer));
    Recurring.run(scheduler, "re-authenticate callers", RENEW_MILLIS, authorizer::renew);
    Recurring.run(
        scheduler,
        "check for several tenants",
        SWEEP_MILLIS,
        () -> proposer.setShared(known.hasTenants()));
  }

  private static DailyQuota.Shares shares(ClientCommands commands, TenantId tenant) {
    return (min, wanted) -> {
      // A share whose response is lost stays unused, so the retry is safe.
      var take = new AccessCommand.TakeQuota(min, wanted);
      var taken =
          commands
              .untilDecided(RequestContext.ofNode(tenant), take, AccessOutcome.QuotaTaken.class)
              .outcome();
      return new DailyQuota.Share(taken.day(), taken.count());
    };
  }

  private void recordRefusals(Proposer proposer) {
    List<EventCommand.DeniedRequests> refusals = authorizer.refused().take();
    if (!refusals.isEmpty()) {
      var _ =
          proposer
              .propose(new EventCommand.RecordDenials(refusals), RequestContext.ofNode())
              .thenAccept(proposal -> {
                if (proposal instanceof Proposal.Refused) {
                  authorizer.refused().putBack(refusals);
                }
              });
    }
  }

  private static Freshness freshness(
      Confirmation confirmation, LeaderTracker leaderTracker, Ticker ticker) {
    return new Freshness() {
      @Override
      public boolean isLive() {
        return confirmation.isLive(ticker.nanos());
      }

      @Override
      public @Nullable Problem await() {
        return confirmation.await(leaderTracker.deadlineNanos());
      }
    };
  }
}
