package io.tidemark.node.cluster.exchange;

import io.tidemark.node.cluster.buffer.PeerBuffers;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.replica.ratis.RaftSettings;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.DecompressorRegistry;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.util.internal.PlatformDependent;
import org.jspecify.annotations.Nullable;

/** The peer exchange as a gRPC service, for both {@link ExchangeServer} and Ratis' server. */
public final class ExchangeService {

  /** The shortest keepalive interval that peers may use. */
  private static final long KEEP_ALIVE_PERMITTED_MILLIS_MIN = 1_000;

  /** The largest append, and room for its other fields. Ratis would accept 64 MiB. */
  private static final int REQUEST_BYTES_MAX = RaftSettings.APPEND_BYTES_MAX + (1 << 20);

  private ExchangeService() {}

  /** Adds the exchange to the server that Ratis builds for its peers. */
  public static GrpcServices.Customizer customizer(
      PeerExchange exchange, PeerTransport transport, PeerIdentity identity) {
    return (builder, types) ->
        types.contains(GrpcServices.Type.SERVER)
            ? addTo(builder.maxInboundMessageSize(REQUEST_BYTES_MAX), exchange, transport, identity)
            : builder;
  }

  /** Uses a thread pool, because the server also handles Ratis' calls, which may block. */
  static NettyServerBuilder addTo(
      NettyServerBuilder builder,
      PeerExchange exchange,
      PeerTransport transport,
      PeerIdentity identity) {
    return builder
        .protocolNegotiator(
            new PeerBuffers(
                transport.serverNegotiator(), bufferBytes(PlatformDependent.maxDirectMemory())))
        .addTransportFilter(PeerBuffers.HANDSHAKES)
        .decompressorRegistry(
            DecompressorRegistry.getDefaultInstance()
                .with(new NonExpandingGzip(), /* advertised= */ true))
        .executor(PeerThreads.SHARED)
        .callExecutor(ExchangeService::executorOf)
        .intercept(new MessageChecksums())
        .intercept(new MemberConnections())
        .intercept(new AddresseeCheck(identity))
        .intercept(new CallerCheck()) // The last interceptor runs first.
        .permitKeepAliveTime(KEEP_ALIVE_PERMITTED_MILLIS_MIN, TimeUnit.MILLISECONDS)
        .addService(definition(exchange, identity));
  }

  /**
   * Returns the direct memory that {@link PeerBuffers} divides. An append occupies up to twice its
   * size, and without TLS a connection's first one must fit the share of non-members. Otherwise a
   * follower that is behind would never catch up.
   */
  static long bufferBytes(long directBytesMax) {
    return Math.max(directBytesMax, 16L * RaftSettings.APPEND_BYTES_MAX);
  }

  /** Counter requests never block, and would spend much of their time changing threads. */
  private static @Nullable Executor executorOf(ServerCall<?, ?> call, Metadata headers) {
    return PeerRpc.COUNTERS.equals(call.getMethodDescriptor()) ? Runnable::run : null;
  }

  static ServerServiceDefinition definition(PeerExchange exchange, PeerIdentity identity) {
    ServerServiceDefinition.Builder builder = ServerServiceDefinition.builder(PeerRpc.SERVICE);
    addMethod(builder, PeerRpc.PROBE, exchange);
    addMethod(builder, PeerRpc.PROPOSE, exchange);
    addMethod(builder, PeerRpc.STATUS, exchange);
    addMethod(builder, PeerRpc.READ_INDEX, exchange);
    addMethod(builder, PeerRpc.APPLIED, exchange);
    addMethod(builder, PeerRpc.HAND_OVER, exchange);
    addMethod(builder, PeerRpc.GIVE_WAY, exchange);
    addMethod(builder, PeerRpc.ADMIT, exchange);
    addMethod(builder, PeerRpc.CHANGE_MEMBERS, exchange);
    addMethod(builder, PeerRpc.DISMISS, exchange);
    addMethod(builder, PeerRpc.DRAIN, exchange);
    addMethod(builder, PeerRpc.TAKE_SNAPSHOT, exchange);
    addMethod(builder, PeerRpc.PENDING, exchange);
    addMethod(builder, PeerRpc.OFFER_CHECKPOINT, exchange);
    addMethod(builder, PeerRpc.READ_CHECKPOINT, exchange);
    addMethod(builder, PeerRpc.REPORT_KEYS, exchange);
    addMethod(builder, PeerRpc.REPORT_TRAFFIC, exchange);
    addMethod(builder, PeerRpc.REPORT_ARCHIVE, exchange);
    addMethod(builder, PeerRpc.PROBE_STORE, exchange);
    IssuerCallLimit issuers = new IssuerCallLimit(Runtime.getRuntime().maxMemory() / 4);
    builder.addMethod(PeerRpc.COUNTERS, CounterStreamHandler.of(exchange, identity, issuers));
    builder.addMethod(issuers.define(PeerRpc.ISSUER_PROPOSE, exchange));
    builder.addMethod(issuers.define(PeerRpc.ISSUER_POLL, exchange));
    builder.addMethod(issuers.define(PeerRpc.ISSUER_WATCH, exchange));
    return builder.build();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The observer receives both success and failure.
  private static <Q, A> void addMethod(
      ServerServiceDefinition.Builder builder, PeerRpc<Q, A> call, PeerExchange exchange) {
    builder.addMethod(
        call.descriptor(),
        ServerCalls.asyncUnaryCall((Q request, StreamObserver<A> observer) ->
            call.handle(exchange, request)
                .whenComplete((response, thrown) -> {
                  if (thrown == null) {
                    observer.onNext(response);
                    observer.onCompleted();
                  } else {
                    observer.onError(failure(thrown).asException());
                  }
                })));
  }

  static Status failure(Throwable thrown) {
    Throwable cause = Causes.unwrap(thrown);
    return Status.INTERNAL.withDescription(Causes.message(cause)).withCause(cause);
  }
}
