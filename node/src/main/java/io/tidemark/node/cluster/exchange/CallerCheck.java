package io.tidemark.node.cluster.exchange;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.PeerTransport;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes calls on the Raft port.
 *
 * <ol>
 *   <li>Ratis' client and admin services are blocked. This node calls them in-process, and any
 *       remote caller could use them to write to the log.
 *   <li>With TLS, the sender named in a request must match the caller's certificate.
 *   <li>An issuer's certificate allows only the calls of issuers.
 * </ol>
 */
final class CallerCheck implements ServerInterceptor {

  private static final Set<String> OPEN =
      Set.of(RaftServerProtocolServiceGrpc.SERVICE_NAME, PeerRpc.SERVICE);

  private static final Set<String> OPEN_TO_ISSUERS =
      Stream.of(
              PeerRpc.ISSUER_PROPOSE.descriptor(),
              PeerRpc.ISSUER_POLL.descriptor(),
              PeerRpc.ISSUER_WATCH.descriptor(),
              PeerRpc.COUNTERS)
          .map(MethodDescriptor::getFullMethodName)
          .collect(Collectors.toUnmodifiableSet());

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    @Nullable String service = call.getMethodDescriptor().getServiceName();
    if (service == null || !OPEN.contains(service)) {
      return deny(call, "%s is not open to the network; use HTTP".formatted(service));
    }
    MethodDescriptor<Q, A> method = call.getMethodDescriptor();
    if (PeerTransport.isFromIssuer(call.getAttributes()) && !isOpenToIssuers(method)) {
      return deny(call, "an issuer's certificate does not allow " + method.getFullMethodName());
    }
    Optional<NodeName> caller = PeerTransport.callerOf(call.getAttributes());
    return caller.isEmpty()
        ? next.startCall(call, headers)
        : new Named<>(call, next.startCall(call, headers), caller.get());
  }

  static boolean isOpenToIssuers(MethodDescriptor<?, ?> method) {
    return OPEN_TO_ISSUERS.contains(method.getFullMethodName());
  }

  private static <Q> ServerCall.Listener<Q> deny(ServerCall<Q, ?> call, String why) {
    call.close(Status.PERMISSION_DENIED.withDescription(why), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /** Returns the sender that a request names, or null if it names none. */
  private static @Nullable String claimed(Object request) {
    if (request instanceof Probe.Request probe) {
      return probe.node();
    }
    if (request instanceof OfferCheckpoint.Request offer) {
      return offer.leader();
    }
    if (request instanceof ReadCheckpoint.Request read) {
      return read.node();
    }
    RaftRpcRequestProto header = RaftMessages.requestHeader(request);
    return header == null ? null : header.getRequestorId().toStringUtf8();
  }

  /** Forwards only the requests whose sender matches the certificate. */
  private static final class Named<Q> extends SimpleForwardingServerCallListener<Q> {

    private final ServerCall<Q, ?> call;
    private final NodeName caller;
    private boolean refused;

    Named(ServerCall<Q, ?> call, ServerCall.Listener<Q> next, NodeName caller) {
      super(next);
      this.call = call;
      this.caller = caller;
    }

    @Override
    public void onMessage(Q request) {
      @Nullable String claimed = claimed(request);
      if (refused) {
        return;
      }
      if (claimed == null || claimed.equals(caller.value())) {
        super.onMessage(request);
      } else {
        refused = true;
        call.close(
            Status.PERMISSION_DENIED.withDescription(
                "the certificate belongs to node %s, but the request claims to be from %s"
                    .formatted(caller, claimed)),
            new Metadata());
      }
    }

    /** After a refusal, the handler would otherwise respond on a closed call. */
    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }
  }
}
