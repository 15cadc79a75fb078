package io.tidemark.node.issuer.feed;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.issuer.IssuerRules;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.cluster.exchange.IssuerPropose;
import io.tidemark.node.cluster.exchange.IssuerWatch;
import io.tidemark.node.cluster.exchange.Propose;
import io.tidemark.node.cluster.member.IssuerFeed;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.start.SelfReport;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.Submission;
import io.tidemark.node.service.ForwardingKey;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the issuers that have chosen this member. Thread-safe.
 *
 * <ol>
 *   <li>An issuer can act only as the incarnation that it registered, which is never a member's.
 *   <li>Its entries carry no clocks of voters.
 *   <li>A poll is confirmed only by a linearizable read, and only if the issuer's lease outlasts
 *       the confirmation.
 * </ol>
 */
public final class IssuerFeedService implements IssuerFeed {
  private static final long WAIT_MILLIS_MAX = 10_000;

  private final ReplicatedLog log;
  private final StateReader state;
  private final ChangeFeed feed;
  private final IssuerUpdates updates;
  private final IssuerBatches batches;
  private final Acknowledgements acknowledgements;
  private final IssuerTraffic traffic;
  private final HttpPort http;
  private final BooleanSupplier serving;
  private final Set<String> staleTokenIssuers = ConcurrentHashMap.newKeySet();

  /**
   * Returns the factory that a member is started with.
   *
   * @param feed must be the member's listener
   */
  public static Factory factory(
      NodeConfig config, ChangeFeed feed, SelfReport self, Ticker ticker) {
    return (log, state, beginsClosed) ->
        new IssuerFeedService(
            config, log, state, feed, beginsClosed, () -> self.notReadyReason().isEmpty(), ticker);
  }

  /**
   * @param beginsClosed whether the founders agreed on a root key
   * @param serving whether this member accepts clients' requests
   */
  public IssuerFeedService(
      NodeConfig config,
      ReplicatedLog log,
      StateReader state,
      ChangeFeed feed,
      boolean beginsClosed,
      BooleanSupplier serving,
      Ticker ticker) {
    this.log = log;
    this.state = state;
    this.feed = feed;
    this.batches = new IssuerBatches(log, ticker);
    this.updates = new IssuerUpdates(beginsClosed, config.limits().get(Limit.HOLD_MILLIS_MAX));
    this.acknowledgements = new Acknowledgements(ticker);
    this.traffic = new IssuerTraffic(ticker);
    this.http = new HttpPort(config.httpAddress(), config.ports().tls(), ticker);
    this.serving = serving;
  }

  @Override
  public CompletableFuture<List<Long>> awaitApplied(long index, long waitMillis) {
    // Issuers only poll for changes, so they never learn of entries after the latest one.
    return acknowledgements.await(Math.min(index, feed.latestIndex()), waitMillis);
  }

  @Override
  public boolean takeStale(TokenIssuerName tokenIssuer) {
    return staleTokenIssuers.remove(tokenIssuer.value());
  }

  @Override
  public ForwardingKey forwardingKey() {
    return http.key();
  }

  @Override
  public List<NodeTraffic> traffic() {
    return traffic.latest();
  }

  @Override
  public CompletableFuture<Propose.Response> propose(IssuerPropose.Request request) {
    List<Envelope> envelopes = EntryEncoding.decode(request.entry()).envelopes();
    String refusal = state.read(view -> refusal(view, envelopes, request.processNonce()));
    return refusal.isEmpty()
        ? batches
            .submit(envelopes, request.entry().length, bounded(request.timeoutMillis()))
            .thenApply(Propose.Response::of)
        : CompletableFuture.completedFuture(Propose.Response.of(new Submission.Refused(refusal)));
  }

  private static String refusal(View view, List<Envelope> envelopes, String processNonce) {
    int level = view.cluster().featureLevel();
    if (level < FeatureLevel.SERVED_MIN) {
      return "issuers need feature level %d, the cluster is at %d; start every voter with this version"
          .formatted(FeatureLevel.SERVED_MIN, level);
    }
    for (Envelope envelope : envelopes) {
      if (!IssuerRules.isAllowed(envelope)) {
        return "an issuer may only reserve IDs for itself";
      }
      if (envelope.command() instanceof IssuerCommand.Register) {
        continue;
      }
      IssuerRecord issuer = find(view, envelope.incarnation().value(), processNonce);
      if (issuer == null || !issuer.name().equals(envelope.proposer())) {
        return "incarnation %s is not known as that of issuer %s"
            .formatted(envelope.incarnation(), envelope.proposer());
      }
    }
    return "";
  }

  @Override
  public CompletableFuture<IssuerPoll.Response> poll(IssuerPoll.Request request) {
    return log.readPoint(bounded(request.timeoutMillis()))
        .thenApplyAsync(
            point ->
                switch (point) {
                  case ReplicatedLog.ReadPoint.Reached(LogPosition position) ->
                      respond(request, position);
                  case ReplicatedLog.ReadPoint.Unreachable(String detail) ->
                      IssuerPoll.Response.of(IssuerPoll.Verdict.UNREACHABLE, detail);
                },
            Thread::startVirtualThread);
  }

  private IssuerPoll.Response respond(IssuerPoll.Request request, LogPosition position) {
    ChangeFeed.Changes changes = feed.since(request.sinceIndex());
    ChangeFeed.AccessChanges access =
        changes.access() && request.acceptsChanges() && !request.withAccess()
            ? feed.accessSince(request.sinceIndex())
            : null;
    return state.read(view -> {
      IssuerRecord issuer = find(view, request.incarnation(), request.processNonce());
      if (issuer == null || issuer.leaseLeftMillis(view) == 0) {
        return IssuerPoll.Response.of(
            IssuerPoll.Verdict.EXPIRED, "the lease of this issuer has expired; restart it");
      }
      if (!issuer.mayConfirm(view)) {
        return IssuerPoll.Response.of(IssuerPoll.Verdict.RENEW, "the lease must be renewed first");
      }
      if (changes.access() && !request.withAccess() && access == null) {
        return IssuerPoll.Response.of(IssuerPoll.Verdict.ACCESS_CHANGED, "access has changed");
      }
      return new IssuerPoll.Response(
          IssuerPoll.Verdict.CONFIRMED, updates.of(view, position, changes, access, request), "");
    });
  }

  @Override
  public CompletableFuture<IssuerWatch.Response> watch(IssuerWatch.Request request) {
    Optional<IssuerRecord> issuer =
        state.read(
            view -> Optional.ofNullable(find(view, request.incarnation(), request.processNonce())));
    if (issuer.isPresent()) {
      acknowledgements.add(request.incarnation(), request.appliedIndex());
      noteStale(request.staleTokenIssuers());
      if (request.traffic() != null) {
        traffic.add(issuer.get().name(), request.incarnation(), request.traffic());
      }
    }
    return feed.awaitChange(request.appliedIndex(), bounded(request.waitMillis()))
        .thenApplyAsync(
            changed -> {
              NodeName leader = log.leader();
              return new IssuerWatch.Response(
                  changed,
                  state.read(view -> view.cluster().replicatedTimeMillis()),
                  leader == null ? null : leader.value(),
                  serving.getAsBoolean(),
                  state.read(view -> holdsLease(view, request)) ? http.describe() : null);
            },
            Thread::startVirtualThread);
  }

  private static boolean holdsLease(View view, IssuerWatch.Request request) {
    IssuerRecord issuer = find(view, request.incarnation(), request.processNonce());
    return issuer != null && issuer.leaseLeftMillis(view) > 0;
  }

  /** Keeps only the names that exist, because nothing would ever take the others. */
  private void noteStale(List<String> tokenIssuers) {
    if (tokenIssuers.isEmpty()) {
      return;
    }
    Set<String> known = new HashSet<>();
    state.read(view -> {
      view.table(TokenIssuerRecord.TABLE).scanAll((name, _) -> known.add(name.value()));
      return known;
    });
    staleTokenIssuers.addAll(tokenIssuers);
    staleTokenIssuers.retainAll(known);
  }

  private static @Nullable IssuerRecord find(View view, long incarnation, String processNonce) {
    IssuerRecord issuer = view.table(IssuerRecord.TABLE).get(new IncarnationNumber(incarnation));
    return issuer != null
            && MessageDigest.isEqual(
                issuer.processNonce().getBytes(StandardCharsets.UTF_8),
                processNonce.getBytes(StandardCharsets.UTF_8))
        ? issuer
        : null;
  }

  private static long bounded(long millis) {
    return Math.clamp(millis, 0, WAIT_MILLIS_MAX);
  }
}
