package io.tidemark.node.cluster.exchange;

import io.tidemark.node.config.HostPort;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Rejects peer requests that are meant for another node or another cluster, and names this node in
 * every response. Ratis itself only checks the cluster. Reports the {@linkplain MemberCall calls}
 * of clusters that take this node for their member.
 *
 * @see PeerIdentity
 */
final class AddresseeCheck implements ServerInterceptor {

  private final PeerIdentity identity;

  AddresseeCheck(PeerIdentity identity) {
    this.identity = identity;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    ServerCall<Q, A> signed =
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendHeaders(Metadata responseHeaders) {
            identity.sign(responseHeaders);
            super.sendHeaders(responseHeaders);
          }

          @Override
          public void sendMessage(A response) {
            super.sendMessage(identity.clocks().addTo(response));
          }
        };
    if (!PeerRpc.SERVICE.equals(call.getMethodDescriptor().getServiceName())) {
      return new RaftRequests<>(call, next.startCall(signed, headers));
    }
    PeerId addressee = headers.get(PeerId.ADDRESSEE);
    boolean isProbe = PeerRpc.PROBE.descriptor().equals(call.getMethodDescriptor());
    if (addressee != null && !accept(call, addressee, isProbe)) {
      return new ServerCall.Listener<>() {};
    }
    ServerCall.Listener<Q> listener = next.startCall(signed, headers);
    if (addressee == null || !isProbe) {
      return listener;
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(Q request) {
        if (request instanceof Probe.Request(String caller, _, _, _, _)) {
          reportIfForeign(call, addressee, caller, MemberCall.Kind.PROBE);
          identity.recordCaller(addressee, caller, headers);
        }
        super.onMessage(request);
      }
    };
  }

  private void reportIfForeign(
      ServerCall<?, ?> call, PeerId addressee, String caller, MemberCall.Kind kind) {
    String cluster = addressee.clusterId();
    if (cluster != null && identity.isForeignNamesake(addressee)) {
      identity.reportForeignCall(new MemberCall(cluster, caller, kind, dialled(call)));
    }
  }

  /** Returns the address that the caller dialled, which HTTP/2 carries; null if there is none. */
  private static @Nullable HostPort dialled(ServerCall<?, ?> call) {
    String authority = call.getAuthority();
    try {
      return authority == null ? null : HostPort.parse(authority);
    } catch (IllegalArgumentException notAnAddress) {
      return null;
    }
  }

  /**
   * Closes the call if it is meant for another node.
   *
   * @param isProbe a probe is how the caller learns this node's cluster, so only the name must
   *     match
   */
  private boolean accept(ServerCall<?, ?> call, PeerId addressee, boolean isProbe) {
    PeerId self = identity.self();
    if (addressee.matches(self)) {
      return true;
    }
    identity.reportMismatch(addressee, self);
    if (isProbe && addressee.node().equals(self.node())) {
      return true;
    }
    Metadata trailers = new Metadata();
    trailers.put(PeerId.RESPONDER, self);
    call.close(
        Status.FAILED_PRECONDITION.withDescription(WrongPeerException.describe(addressee, self)),
        trailers);
    return false;
  }

  /** Raft requests name their addressee in each message of a stream. */
  private final class RaftRequests<Q> extends SimpleForwardingServerCallListener<Q> {

    private final ServerCall<Q, ?> call;
    private boolean rejected;

    RaftRequests(ServerCall<Q, ?> call, ServerCall.Listener<Q> next) {
      super(next);
      this.call = call;
    }

    @Override
    public void onMessage(Q request) {
      RaftRpcRequestProto header = RaftMessages.requestHeader(request);
      if (!rejected && header != null) {
        PeerId addressee = PeerId.of(header.getReplyId(), header.getRaftGroupId());
        reportIfForeign(
            call,
            addressee,
            header.getRequestorId().toStringUtf8(),
            RaftMessages.isFromLeader(request)
                ? MemberCall.Kind.FROM_LEADER
                : MemberCall.Kind.FROM_MEMBER);
        rejected = !accept(call, addressee, false);
      }
      if (!rejected) {
        identity.clocks().readFrom(request);
        super.onMessage(request);
      }
    }

    @Override
    public void onHalfClose() {
      if (!rejected) {
        super.onHalfClose();
      }
    }
  }
}
