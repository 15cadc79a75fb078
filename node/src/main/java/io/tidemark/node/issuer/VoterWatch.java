package io.tidemark.node.issuer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.IssuerWatch;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a watch open on the current voter. It polls as soon as something changes, follows
 * replicated time and the leader, and moves away from a voter that isn't serving.
 */
public final class VoterWatch implements Forwarding, Runnable {
  /** Also bounds how late the issuer sees replicated time advance. */
  private static final long WAIT_MILLIS = 1_000;

  private static final long RESPONSE_MILLIS_MAX = 1_000;
  private static final long POLL_MILLIS_MAX = 3_000;
  private static final long PAUSE_MILLIS = 50;

  /** These last through an election. After them, hundreds of issuers must not burden the voters. */
  private static final int QUICK_RETRIES = 40;

  private static final long OUTAGE_PAUSE_MILLIS = 400;
  private static final long PROBE_MILLIS = 1_000;
  private static final Problem NO_VOTER =
      Problem.unavailable(Problem.Code.NO_QUORUM, "this issuer reaches no voter that is serving");

  private final KnownVoters voters;
  private final RemoteLog log;
  private final CachedState state;
  private final long requestMillisMax;
  private final LeaderPreference preference;
  private final VoterAddresses addresses =
      new VoterAddresses(host -> Optional.ofNullable(new InetSocketAddress(host, 0).getAddress()));
  private volatile Supplier<Set<TokenIssuerName>> staleTokenIssuers = Set::of;
  private volatile Supplier<@Nullable TrafficCounts> traffic = () -> null;

  /** The requests that wait for a voter. */
  private final Set<CompletableFuture<Result<Target>>> waiting = ConcurrentHashMap.newKeySet();

  /** The voter that is known to serve. */
  private volatile @Nullable Chosen chosen;

  /**
   * The last voter that responded. If none is serving, it can still report the cluster's status.
   */
  private volatile @Nullable Target responsive;

  /** The forwarded requests that a shutdown waits for. */
  private final Set<CompletableFuture<?>> admitted = ConcurrentHashMap.newKeySet();

  private volatile boolean draining;

  /** Every voter that has responded to a watch, and so may have requests. */
  private final Map<NodeName, KnownVoters.Voter> watched = new ConcurrentHashMap<>();

  /** The voters that were probed within the last second. */
  private final Set<NodeName> probed = ConcurrentHashMap.newKeySet();

  /** The voters whose last probe failed, and that have not responded since. */
  private final Set<NodeName> silent = ConcurrentHashMap.newKeySet();

  /** The watch in flight, which is abandoned when its voter is reported to have failed. */
  private volatile CompletableFuture<IssuerWatch.Response> running = new CompletableFuture<>();

  private record Chosen(KnownVoters.Voter voter, Target target) {}

  public VoterWatch(
      KnownVoters voters, RemoteLog log, CachedState state, long requestMillisMax, Ticker ticker) {
    this.voters = voters;
    this.log = log;
    this.state = state;
    this.requestMillisMax = requestMillisMax;
    this.preference = new LeaderPreference(ticker, this::watchInBackground);
  }

  /** Passes on the token issuers whose keys a voter should fetch again. */
  public void reportStale(Supplier<Set<TokenIssuerName>> tokenIssuers) {
    staleTokenIssuers = tokenIssuers;
  }

  /** Sets the source of the counters that each watch carries to the voter. */
  public void reportTraffic(Supplier<@Nullable TrafficCounts> counts) {
    traffic = counts;
  }

  /** Watches until the thread is interrupted. */
  @Override
  public void run() {
    try {
      int failures = 0;
      while (true) {
        failures = watchOnce() ? 0 : Math.min(failures + 1, QUICK_RETRIES);
        if (failures > 0) {
          Thread.sleep(failures < QUICK_RETRIES ? PAUSE_MILLIS : OUTAGE_PAUSE_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether all is well. */
  private boolean watchOnce() throws InterruptedException {
    KnownVoters.Voter voter = voters.current();
    IssuerWatch.Response response = send(voter);
    String leader = response == null ? null : response.leader();
    log.observeLeader(leader == null ? null : new NodeName(leader));
    Target target = response == null ? null : target(voter, response.http());
    Target before = responsive;
    if (target != null || (before != null && before.name().equals(voter.name()))) {
      responsive = target;
    }
    if (response == null || leader == null) {
      leave(voter);
      return false;
    }
    state.observeTime(response.replicatedMillis());
    boolean current =
        !response.changed()
            || log.readPoint(POLL_MILLIS_MAX).join() instanceof ReplicatedLog.ReadPoint.Reached;
    if (!response.serving() || target == null) {
      leave(voter);
      return false;
    }
    choose(new Chosen(voter, target));
    if (!leader.equals(voter.name().value())) {
      voters.named(new NodeName(leader)).ifPresent(this::considerLeader);
    }
    return current;
  }

  private void considerLeader(KnownVoters.Voter leader) {
    var _ =
        preference
            .shouldMoveTo(leader)
            .thenAccept(move -> {
              if (move) {
                voters.moveTo(leader);
              }
            });
  }

  /** Resolves the address here, because the threads that forward requests must not block. */
  private @Nullable Target target(KnownVoters.Voter voter, IssuerWatch.@Nullable Http http) {
    if (http == null) {
      return null;
    }
    HostPort address = HostPort.parse(http.address());
    // Here, a remote voter's loopback address would lead to some other process.
    String host =
        address.isLoopback() && !resolvesToLoopback(voter.address())
            ? voter.address().host()
            : address.host();
    return new Target(
        voter.name(),
        addresses
            .of(host)
            .map(found -> new InetSocketAddress(found, address.port()))
            .orElseGet(() -> InetSocketAddress.createUnresolved(host, address.port())),
        http.certificates(),
        new ForwardingKey(http.key()));
  }

  private IssuerWatch.@Nullable Response send(KnownVoters.Voter voter) throws InterruptedException {
    Chosen last = chosen;
    long waitMillis = last != null && last.voter().equals(voter) ? WAIT_MILLIS : 0;
    running = watch(voter, waitMillis).copy();
    try {
      IssuerWatch.Response response = running.get();
      silent.remove(voter.name());
      watched.put(voter.name(), voter);
      return response;
    } catch (ExecutionException e) {
      probe(voter); // One late response is no reason to abandon its requests.

      return null;
    } catch (CancellationException e) {
      return null;
    }
  }

  private CompletableFuture<IssuerWatch.Response> watch(KnownVoters.Voter voter, long waitMillis) {
    IssuerWatch.Request request =
        new IssuerWatch.Request(
            log.incarnation().value(),
            log.processNonce(),
            state.appliedIndex(),
            waitMillis,
            staleTokenIssuers.get().stream().map(TokenIssuerName::value).toList(),
            traffic.get());
    return voters.call(voter, PeerRpc.ISSUER_WATCH, request, waitMillis + RESPONSE_MILLIS_MAX);
  }

  /** Finds out in the background whether a voter responds, at most once a second. */
  private void probe(KnownVoters.Voter voter) {
    NodeName name = voter.name();
    if (!probed.add(name)) {
      return;
    }
    CompletableFuture.delayedExecutor(PROBE_MILLIS, TimeUnit.MILLISECONDS)
        .execute(() -> probed.remove(name));
    var _ =
        watchInBackground(voter)
            .handle((_, thrown) -> thrown == null ? silent.remove(name) : silent.add(name));
  }

  private CompletableFuture<IssuerWatch.Response> watchInBackground(KnownVoters.Voter voter) {
    return CompletableFuture.completedFuture(voter)
        .thenComposeAsync(to -> watch(to, 0), Thread::startVirtualThread);
  }

  private void choose(Chosen next) {
    chosen = next;
    waiting.forEach(request -> request.complete(Result.of(next.target())));
  }

  private void leave(KnownVoters.Voter voter) {
    voters.avoid(voter);
    chosen = null;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  @Override
  public CompletableFuture<Result<Target>> target() {
    preference.forwarded();
    Chosen known = chosen;
    if (known != null) {
      return CompletableFuture.completedFuture(Result.of(known.target()));
    }
    CompletableFuture<Result<Target>> request = new CompletableFuture<>();
    waiting.add(request);
    Chosen meanwhile = chosen;
    if (meanwhile != null) {
      request.complete(Result.of(meanwhile.target()));
    }
    return request
        .completeOnTimeout(Result.failure(NO_VOTER), requestMillisMax, TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> waiting.remove(request))
        .thenApply(this::orResponsive);
  }

  private Result<Target> orResponsive(Result<Target> found) {
    Target fallback = responsive;
    return found instanceof Result.Success || fallback == null ? found : Result.of(fallback);
  }

  @Override
  public boolean isSilent(Target target) {
    KnownVoters.Voter voter = watched.get(target.name());
    if (voter != null && !voter.equals(voters.current())) {
      probe(voter);
    }
    return silent.contains(target.name());
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  @Override
  public @Nullable Problem admit(CompletableFuture<?> done) {
    admitted.add(done);
    var _ = done.whenComplete((_, _) -> admitted.remove(done));
    return draining ? Problem.unavailable(Problem.Code.DRAINING, "this issuer is stopping") : null;
  }

  /** Refuses new requests, and returns a future that completes when the admitted ones are done. */
  public CompletableFuture<?> drain() {
    draining = true;
    return CompletableFuture.allOf(admitted.toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public void failed(Target target) {
    Chosen last = chosen;
    if (last != null && last.target().equals(target)) {
      leave(last.voter());
      running.cancel(false);
    }
  }

  private boolean resolvesToLoopback(HostPort address) {
    return addresses.of(address.host()).filter(InetAddress::isLoopbackAddress).isPresent();
  }
}
