package io.tidemark.node.cluster.exchange;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.CounterFrames.Request;
import io.tidemark.node.cluster.exchange.CounterFrames.Response;
import io.tidemark.node.cluster.exchange.CounterFrames.Result;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** The addressee's end of one {@link CounterStream}. It runs on gRPC's event loop. */
final class CounterStreamHandler extends ServerCall.Listener<Request> {

  /** How many groups of a stream may be in their round, or have an unsent response. */
  private static final int GROUPS_MAX = 4 * Rounds.RUNNING_MAX;

  /** The heap that a request takes until it has a response. */
  private static final int ITEM_BYTES = 1 << 10;

  private final ServerCall<Request, Response> call;
  private final Metadata headers;
  private final CounterExchange exchange;
  private final PeerIdentity identity;
  private final IssuerCallLimit issuers;
  private final boolean isFromIssuer;

  /** The member that the connection's certificate names; null without TLS. */
  private final @Nullable NodeName certified;

  private int finishedGroups;
  private boolean closed;

  private CounterStreamHandler(
      ServerCall<Request, Response> call,
      Metadata headers,
      CounterExchange exchange,
      PeerIdentity identity,
      IssuerCallLimit issuers) {
    this.call = call;
    this.headers = headers;
    this.exchange = exchange;
    this.identity = identity;
    this.issuers = issuers;
    this.isFromIssuer = PeerTransport.isFromIssuer(call.getAttributes());
    this.certified = PeerTransport.callerOf(call.getAttributes()).orElse(null);
  }

  static ServerCallHandler<Request, Response> of(
      PeerExchange peers, PeerIdentity identity, IssuerCallLimit issuers) {
    return (call, headers) -> {
      CounterExchange exchange = peers.counters();
      if (exchange == null) {
        call.close(Status.UNAVAILABLE.withDescription("Raft is not running yet"), new Metadata());
        return new ServerCall.Listener<>() {};
      }
      var handler = new CounterStreamHandler(call, headers, exchange, identity, issuers);
      if (handler.isFromIssuer && !issuers.tryAcquire(IssuerCallLimit.CALL_BYTES)) {
        call.close(IssuerCallLimit.FULL, new Metadata());
        return new ServerCall.Listener<>() {};
      }
      call.sendHeaders(new Metadata());
      call.request(GROUPS_MAX);
      return handler;
    };
  }

  @Override
  public void onMessage(Request request) {
    if (request.items().size() > Rounds.CALLS_MAX) {
      throw new IllegalArgumentException("a group has too many requests");
    }
    List<CounterCall> group =
        request.items().stream().map(item -> new CounterCall(item.toRequest())).toList();
    if (isFromIssuer && request.items().stream().anyMatch(item -> !item.kind().isTake())) {
      throw new IllegalArgumentException("an issuer may only take values");
    }
    boolean hasTerm = !isFromIssuer && request.term() != CounterFrames.NO_TERM;
    if (!group.isEmpty()) {
      var round = hasTerm ? exchange.serve(group, termOf(request)) : sendForIssuer(group);
      var _ = round.whenComplete((_, _) -> respond(request.id(), group, null));
    } else if (hasTerm) {
      var _ =
          exchange
              .readIndex(termOf(request))
              .thenAccept(index -> respond(request.id(), group, index));
    } else {
      respond(request.id(), group, null);
    }
  }

  /** Declines a group that doesn't fit the issuers' share of the heap. */
  private CompletableFuture<?> sendForIssuer(List<CounterCall> group) {
    if (!issuers.tryAcquire(group.size() * ITEM_BYTES)) {
      group.forEach(each -> each.decline(CounterReason.OVERLOAD));
      return CompletableFuture.completedFuture(null);
    }
    for (CounterCall each : group) {
      var _ = each.response().thenRun(() -> issuers.release(ITEM_BYTES));
    }
    return exchange.send(group);
  }

  /** The term of a removed process, or of a name that the certificate lacks, doesn't count. */
  private Map<NodeName, Long> termOf(Request request) {
    NodeName sender = identity.memberThatSigned(headers);
    return sender != null && (certified == null || certified.equals(sender))
        ? Map.of(sender, request.term())
        : Map.of();
  }

  private void respond(long id, List<CounterCall> group, @Nullable Long readIndex) {
    List<Result> ready = new ArrayList<>();
    for (int i = 0; i < group.size(); i++) {
      int index = i;
      var response = group.get(i).response();
      if (response.isDone()) {
        ready.add(Result.of(index, response.join()));
      } else {
        var _ = response.thenAccept(late -> send(id, List.of(Result.of(index, late)), null));
      }
    }
    synchronized (this) {
      send(id, ready, readIndex);
      finishedGroups++;
      onReady();
    }
  }

  private synchronized void send(long id, List<Result> results, @Nullable Long readIndex) {
    if (!closed) {
      call.sendMessage(new Response(id, exchange.term(), results, readIndex));
    }
  }

  /** Accepts further groups only while the sender reads the responses. */
  @Override
  public synchronized void onReady() {
    if (!closed && finishedGroups >= GROUPS_MAX / 4 && call.isReady()) {
      call.request(finishedGroups);
      finishedGroups = 0;
    }
  }

  @Override
  public synchronized void onHalfClose() {
    closed = true;
    call.close(Status.OK, new Metadata());
  }

  @Override
  public void onCancel() {
    onComplete();
  }

  /** gRPC ends each call with either this or {@link #onCancel}. */
  @Override
  public synchronized void onComplete() {
    closed = true;
    if (isFromIssuer) {
      issuers.release(IssuerCallLimit.CALL_BYTES);
    }
  }
}
