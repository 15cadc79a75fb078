package io.tidemark.node.cluster.exchange;

import io.tidemark.node.cluster.buffer.PeerBuffers;
import io.tidemark.node.cluster.tls.PeerTransport;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Tells {@link PeerBuffers} which connections are members'. With TLS, the certificate decides.
 * Without it, a complete request of a kind that issuers don't send is the best evidence. Whoever
 * can send one can also vote.
 */
final class MemberConnections implements ServerInterceptor {

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (CallerCheck.isOpenToIssuers(call.getMethodDescriptor())) {
      return next.startCall(call, headers);
    }
    if (PeerTransport.callerOf(call.getAttributes()).isPresent()) {
      PeerBuffers.countAsMember(call.getAttributes());
      return next.startCall(call, headers);
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      public void onMessage(Q request) {
        PeerBuffers.countAsMember(call.getAttributes());
        super.onMessage(request);
      }
    };
  }
}
