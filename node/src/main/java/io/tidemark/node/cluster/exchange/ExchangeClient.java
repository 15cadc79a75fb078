package io.tidemark.node.cluster.exchange;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.Deadline;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to peers, and returns only responses that come from the addressee. One connection
 * per address is kept. Every request has a deadline, so a dead peer does not delay other requests.
 * Host names are resolved again for every new connection. Thread-safe.
 */
public final class ExchangeClient implements AutoCloseable {

  /** The minimum that gRPC accepts ({@code KeepAliveManager.clampKeepAliveTimeInNanos}). */
  private static final long KEEP_ALIVE_MILLIS = 10_000;

  /**
   * On Linux, gRPC also makes this the {@code TCP_USER_TIMEOUT}, after which the kernel closes a
   * connection whose peer reads nothing. So it must outlast a busy peer's pauses.
   */
  private static final long KEEP_ALIVE_TIMEOUT_MILLIS = 20_000;

  /** Short, because the kernel backs off, and would find a peer late once a partition has ended. */
  private static final int CONNECT_MILLIS_MAX = 2_000;

  private static final long RECONNECT_POLL_MILLIS = 10;

  /** A request with a shorter deadline says little about its connection. */
  private static final long SILENCE_MILLIS_MIN = 1_000;

  /** The largest response is an issuer's copy of the access settings, with every table full. */
  private static final int RESPONSE_BYTES_MAX = 64 << 20;

  static {
    // A node creates its first client before its Raft server, so this covers Ratis' channels too.
    GuardedPickFirst.install();
    FailedLookups.install();
  }

  private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

  /** When each address last responded. Absent if its connection was replaced since. */
  private final Map<HostPort, Long> respondedNanos = new ConcurrentHashMap<>();

  private final PeerTransport transport;
  private final PeerIdentity identity;
  private volatile boolean closed;

  private record Received<A>(A body, PeerId responder) {}

  public ExchangeClient(PeerTransport transport, PeerIdentity identity) {
    this.transport = transport;
    this.identity = identity;
  }

  /**
   * Sends a request to a node.
   *
   * @return fails with a {@link WrongPeerException} if the address leads to another node, or, for
   *     any request but a probe, to another cluster. Fails with a {@link TimeoutException} at the
   *     deadline; whether the peer acted is then unknown
   */
  public <Q, A> CompletableFuture<A> call(
      NodeName node, HostPort address, PeerRpc<Q, A> call, Q request, long deadlineMillis) {
    if (closed) {
      return CompletableFuture.failedFuture(new IllegalStateException("the node is closing"));
    }
    Link link = new Link(identity.member(node), address, channelTo(node, address));
    return link.send(call, request, deadlineMillis).thenApply(link::verify);
  }

  /** Starts a stream to a node. It ends at once if the address leads to another one. */
  CounterStream openCounterStream(NodeName node, HostPort address, Ticker ticker) {
    PeerId addressee = identity.member(node);
    ManagedChannel channel = channelTo(node, address);
    CallOptions options = withChecksums(CallOptions.DEFAULT.withExecutor(Runnable::run));
    CounterStream stream =
        new CounterStream(
            newCall(channel, PeerRpc.COUNTERS, options),
            new Link(addressee, address, channel),
            ticker);
    Metadata headers = new Metadata();
    headers.put(PeerId.ADDRESSEE, addressee);
    identity.sign(headers);
    stream.start(headers);
    return stream;
  }

  private ManagedChannel channelTo(NodeName node, HostPort address) {
    transport.expect(node, address);
    ManagedChannel channel = channels.computeIfAbsent(address, this::connect);
    if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
      // gRPC would wait up to two minutes; a peer that has just come back must be seen at once.
      channel.resetConnectBackoff();
    }
    if (closed) {
      // The client was closed concurrently, and close() may have missed this channel.
      channel.shutdownNow();
    }
    return channel;
  }

  private CallOptions withChecksums(CallOptions options) {
    return transport.mode().connectsWithTls() ? options : MessageChecksums.addTo(options);
  }

  /**
   * gRPC would cancel the call together with the request that this thread is serving. But a call
   * may work for others too, like an entry with the commands of several issuers.
   */
  private static <Q, A> ClientCall<Q, A> newCall(
      ManagedChannel channel, MethodDescriptor<Q, A> method, CallOptions options) {
    Context served = Context.ROOT.attach();
    try {
      return channel.newCall(method, options);
    } finally {
      Context.ROOT.detach(served);
    }
  }

  /**
   * Connects at once, unless the peer is connected. Without this, the first request to a peer that
   * has come back fails, because it only starts the new connection.
   *
   * @return completes when it is connected, or the time is up; never fails
   */
  public CompletableFuture<Void> reconnect(HostPort address, long millisMax) {
    ManagedChannel channel = channels.get(address);
    if (channel == null || isConnected(channel)) {
      return CompletableFuture.completedFuture(null);
    }
    channel.resetConnectBackoff();
    CompletableFuture<Void> done =
        new CompletableFuture<Void>().completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    completeOnceRepaired(channel, done);
    return done;
  }

  /** Returns whether a connection to a peer is established. */
  public boolean hasConnection(HostPort address) {
    ManagedChannel channel = channels.get(address);
    return channel != null && isConnected(channel);
  }

  /** Drops the connection to a peer, and fails its requests. The next request opens a new one. */
  public void disconnect(HostPort address) {
    ManagedChannel channel = channels.remove(address);
    if (channel != null) {
      channel.shutdownNow();
    }
  }

  /** Polls, because gRPC can't remove a state listener, and they would pile up for a dead peer. */
  private static void completeOnceRepaired(ManagedChannel channel, CompletableFuture<Void> done) {
    if (isConnected(channel)) {
      done.complete(null);
    } else if (!done.isDone()) {
      CompletableFuture.delayedExecutor(
              RECONNECT_POLL_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
          .execute(() -> completeOnceRepaired(channel, done));
    }
  }

  /** Only READY is reliable: gRPC fails requests shortly before it reports a failed connection. */
  private static boolean isConnected(ManagedChannel channel) {
    return channel.getState(true) == ConnectivityState.READY;
  }

  @Override
  public void close() {
    closed = true;
    channels.values().forEach(ManagedChannel::shutdownNow);
    channels.clear();
  }

  private ManagedChannel connect(HostPort peer) {
    return transport
        .configureClient(NettyChannelBuilder.forAddress(peer.host(), peer.port()))
        .executor(PeerThreads.SHARED)
        .keepAliveTime(KEEP_ALIVE_MILLIS, TimeUnit.MILLISECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
        .maxInboundMessageSize(RESPONSE_BYTES_MAX)
        .build();
  }

  /** The connection of one request or stream, and the check of who responded. */
  private final class Link implements CounterStream.Connection {

    private final PeerId addressee;
    private final HostPort address;
    private final ManagedChannel channel;

    Link(PeerId addressee, HostPort address, ManagedChannel channel) {
      this.addressee = addressee;
      this.address = address;
      this.channel = channel;
    }

    @Override
    public boolean isAddressee(Metadata headers) {
      respondedNanos.put(address, System.nanoTime());
      PeerId responder = identity.responderOf(headers);
      boolean matches = responder != null && addressee.matches(responder);
      if (responder != null && !matches) {
        var _ = mismatch(responder, false);
      }
      return matches;
    }

    @Override
    public void closed(Metadata trailers) {
      PeerId rejectedBy = trailers.get(PeerId.RESPONDER);
      if (rejectedBy != null) {
        var _ = mismatch(rejectedBy, true);
      }
    }

    @Override
    public void timedOut() {
      replaceIfSilentSince(System.nanoTime() - CounterStream.SILENT_NANOS_MAX);
    }

    <Q, A> CompletableFuture<Received<A>> send(
        PeerRpc<Q, A> method, Q request, long deadlineMillis) {
      CallOptions options =
          withChecksums(
              CallOptions.DEFAULT.withDeadline(
                  Deadline.after(deadlineMillis, TimeUnit.MILLISECONDS)));
      CompletableFuture<Received<A>> response = new CompletableFuture<>();
      ClientCall<Q, A> call = newCall(channel, method.descriptor(), options);
      Metadata headers = new Metadata();
      headers.put(PeerId.ADDRESSEE, addressee);
      identity.introduce(headers);
      call.start(new Receiver<>(response, deadlineMillis), headers);
      call.request(1);
      call.sendMessage(request);
      call.halfClose();
      return response;
    }

    <A> A verify(Received<A> response) {
      PeerId responder = response.responder();
      if (!addressee.matches(responder)) {
        WrongPeerException mismatch = mismatch(responder, false);
        // The sender of a probe decides what another cluster means.
        if (!(response.body() instanceof Probe.Response)
            || !responder.node().equals(addressee.node())) {
          throw mismatch;
        }
      }
      return response.body();
    }

    private WrongPeerException mismatch(PeerId responder, boolean rejected) {
      identity.reportMismatch(addressee, responder);
      if (identity.mayReconnect(address)) {
        channel.enterIdle(); // The next request resolves the name and connects again.
      }
      return new WrongPeerException(addressee, responder, rejected);
    }

    /**
     * Makes later requests use a new connection if nothing has arrived since one was sent. The
     * keep-alive would take 30 s to notice a stalled connection. The peer may just be busy, so
     * requests in flight continue, and this happens only once until it responds again.
     */
    private void replaceIfSilentSince(long sentNanos) {
      Long responded = respondedNanos.get(address);
      if (responded != null
          && responded - sentNanos <= 0
          && isConnected(channel)
          && respondedNanos.remove(address, responded)) {
        channel.enterIdle();
      }
    }

    /** Completes a future with the outcome of a unary call. */
    private final class Receiver<A> extends ClientCall.Listener<A> {

      private final CompletableFuture<Received<A>> future;
      private final long deadlineMillis;
      private final long sentNanos = System.nanoTime();
      private @Nullable PeerId responder;
      private @Nullable Received<A> response;

      Receiver(CompletableFuture<Received<A>> future, long deadlineMillis) {
        this.future = future;
        this.deadlineMillis = deadlineMillis;
      }

      @Override
      public void onHeaders(Metadata headers) {
        responder = identity.responderOf(headers);
      }

      @Override
      public void onMessage(A body) {
        respondedNanos.put(address, System.nanoTime());
        response = responder == null ? null : new Received<>(body, responder);
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED
            && deadlineMillis >= SILENCE_MILLIS_MIN) {
          replaceIfSilentSince(sentNanos);
        }
        if (status.isOk() && response != null) {
          future.complete(response);
        } else {
          future.completeExceptionally(failure(status, trailers));
        }
      }

      private Exception failure(Status status, Metadata trailers) {
        PeerId rejectedBy = trailers.get(PeerId.RESPONDER);
        if (rejectedBy != null) {
          return mismatch(rejectedBy, true);
        }
        return switch (status.getCode()) {
          case OK -> new IllegalStateException("a response without a body or a sender");
          case DEADLINE_EXCEEDED ->
              new TimeoutException("no response within %d ms".formatted(deadlineMillis));
          default -> status.asRuntimeException(trailers);
        };
      }
    }
  }
}
