package io.tidemark.node.cluster.exchange;

import io.tidemark.replica.ratis.AppendStreams;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Fails a Raft call whose response comes from another node than the addressee. Ratis' leader
 * credits an acknowledgement to the follower that it dialled, whichever node sent it.
 *
 * <p>Ratis has no hook for its client channels, so this interceptor is installed for all channels
 * of Ratis' private copy of gRPC. It also passes the messages through {@link HeartbeatClocks}, adds
 * {@link MessageChecksums}, and lets {@link AppendStreams} watch the calls.
 *
 * @see PeerIdentity
 */
public final class RaftResponderCheck implements ClientInterceptor {

  /** The members that run in this JVM: one, except in tests. */
  private static final Map<PeerId, PeerIdentity> MEMBERS = new ConcurrentHashMap<>();

  static {
    InternalConfiguratorRegistry.setConfigurators(
        List.of(
            new InternalConfigurator() {
              @Override
              public void configureChannelBuilder(ManagedChannelBuilder<?> channel) {
                var _ = channel.intercept(new RaftResponderCheck());
              }
            }));
  }

  private RaftResponderCheck() {}

  /** Must be called before the member's Raft server is built. */
  public static void register(PeerIdentity member) {
    MEMBERS.put(member.self(), member);
  }

  /** To be called when the member's Raft server is closed. */
  public static void unregister(PeerIdentity member) {
    MEMBERS.remove(member.self(), member);
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
        ? AppendStreams.watch(
            method, () -> new CheckedCall<>(next.newCall(method, MessageChecksums.addTo(options))))
        : next.newCall(method, options);
  }

  /** All requests of one call have the same sender and addressee. */
  private static final class CheckedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

    private volatile @Nullable PeerId addressee;
    private volatile @Nullable PeerIdentity sender;

    /** Whether the connection has TLS is unknown until the first response. */
    private volatile boolean needsChecksums = true;

    CheckedCall(ClientCall<Q, A> call) {
      super(call);
    }

    @Override
    public void sendMessage(Q message) {
      RaftRpcRequestProto header = RaftMessages.requestHeader(message);
      if (header != null && addressee == null) {
        sender = MEMBERS.get(PeerId.of(header.getRequestorId(), header.getRaftGroupId()));
        addressee = PeerId.of(header.getReplyId(), header.getRaftGroupId());
      }
      setMessageCompression(needsChecksums);
      PeerIdentity member = sender;
      super.sendMessage(member == null ? message : member.clocks().addTo(message));
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
      super.start(
          new SimpleForwardingClientCallListener<>(listener) {
            private Metadata responseHeaders = new Metadata();

            @Override
            public void onHeaders(Metadata received) {
              responseHeaders = received;
              needsChecksums = MessageChecksums.areNeededOn(getAttributes());
              super.onHeaders(received);
            }

            @Override
            public void onMessage(A message) {
              RaftRpcReplyProto response = RaftMessages.responseHeader(message);
              if (response != null) {
                PeerId responder = responderOf(response, responseHeaders);
                if (!addressee().matches(responder)) {
                  report(responder);
                  // gRPC drops all further responses and fails the call.
                  throw new WrongPeerException(addressee(), responder, false);
                }
              }
              PeerIdentity member = sender;
              if (member != null) {
                member.clocks().readFrom(message);
              }
              super.onMessage(message);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              PeerId rejectedBy = trailers.get(PeerId.RESPONDER);
              if (rejectedBy != null) {
                report(rejectedBy);
              }
              super.onClose(status, trailers);
            }
          },
          headers);
    }

    private PeerId addressee() {
      return Objects.requireNonNull(addressee, "a response before any request");
    }

    private PeerId responderOf(RaftRpcReplyProto response, Metadata headers) {
      PeerIdentity sender = this.sender;
      PeerId named = sender == null ? null : sender.responderOf(headers);
      return named != null ? named : PeerId.of(response.getReplyId(), response.getRaftGroupId());
    }

    private void report(PeerId responder) {
      PeerIdentity sender = this.sender;
      if (sender != null) {
        sender.reportMismatch(addressee(), responder);
        sender.reconnectRaft(addressee().node());
      }
    }
  }
}
