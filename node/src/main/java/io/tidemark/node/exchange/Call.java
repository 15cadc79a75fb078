package io.tidemark.node.exchange;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * The RPCs of the peer exchange, each a unary gRPC method with CBOR payloads. The protocol version
 * is part of the service name, so a node with another version returns UNIMPLEMENTED. Fields may be
 * added within a version, because unknown fields are ignored.
 *
 * @param <Q> request
 * @param <A> response
 */
public final class Call<Q, A> {

  /** The name of the service, with the protocol's version. */
  static final String SERVICE = "tidemark.exchange.v1";

  /** The largest payload: a log entry plus the other fields of its request. */
  static final int PAYLOAD_BYTES_MAX = 5 << 20;

  private static final ObjectMapper CBOR =
      CBORMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  public static final Call<Probe.Request, Probe.Answer> PROBE =
      new Call<>("Probe", Probe.Request.class, Probe.Answer.class, PeerExchange::probe);
  public static final Call<Propose.Request, Propose.Answer> PROPOSE =
      new Call<>("Propose", Propose.Request.class, Propose.Answer.class, PeerExchange::propose);
  public static final Call<Inquiry.Request, Inquiry.Answer> STATUS =
      new Call<>("Status", Inquiry.Request.class, Inquiry.Answer.class, PeerExchange::status);
  public static final Call<ReadIndex.Request, ReadIndex.Answer> READ_INDEX =
      new Call<>(
          "ReadIndex", ReadIndex.Request.class, ReadIndex.Answer.class, PeerExchange::readIndex);
  public static final Call<Applied.Request, Applied.Answer> APPLIED =
      new Call<>("Applied", Applied.Request.class, Applied.Answer.class, PeerExchange::applied);

  public static final Call<HandOver.Request, HandOver.Answer> HAND_OVER =
      new Call<>("HandOver", HandOver.Request.class, HandOver.Answer.class, PeerExchange::handOver);

  public static final Call<Admit.Request, Admit.Answer> ADMIT =
      new Call<>("Admit", Admit.Request.class, Admit.Answer.class, PeerExchange::admit);

  public static final Call<ChangeMembers.Request, ChangeMembers.Answer> CHANGE_MEMBERS =
      new Call<>(
          "ChangeMembers",
          ChangeMembers.Request.class,
          ChangeMembers.Answer.class,
          PeerExchange::changeMembers);

  public static final Call<Dismiss.Request, Dismiss.Answer> DISMISS =
      new Call<>("Dismiss", Dismiss.Request.class, Dismiss.Answer.class, PeerExchange::dismiss);

  public static final Call<Drain.Request, Drain.Answer> DRAIN =
      new Call<>("Drain", Drain.Request.class, Drain.Answer.class, PeerExchange::drain);

  public static final Call<TakeSnapshot.Request, TakeSnapshot.Answer> TAKE_SNAPSHOT =
      new Call<>(
          "TakeSnapshot",
          TakeSnapshot.Request.class,
          TakeSnapshot.Answer.class,
          PeerExchange::takeSnapshot);

  public static final Call<Pending.Request, Pending.Answer> PENDING =
      new Call<>("Pending", Pending.Request.class, Pending.Answer.class, PeerExchange::pending);

  private final MethodDescriptor<Q, A> descriptor;
  private final BiFunction<PeerExchange, Q, CompletableFuture<A>> handler;

  private Call(
      String name,
      Class<Q> request,
      Class<A> response,
      BiFunction<PeerExchange, Q, CompletableFuture<A>> handler) {
    this.descriptor =
        MethodDescriptor.<Q, A>newBuilder()
            .setType(MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
            .setRequestMarshaller(new CborMarshaller<>(request))
            .setResponseMarshaller(new CborMarshaller<>(response))
            .build();
    this.handler = handler;
  }

  MethodDescriptor<Q, A> descriptor() {
    return descriptor;
  }

  CompletableFuture<A> answer(PeerExchange exchange, Q request) {
    return handler.apply(exchange, request);
  }

  private record CborMarshaller<T>(Class<T> type) implements MethodDescriptor.Marshaller<T> {

    @Override
    public InputStream stream(T value) {
      try {
        return new ByteArrayInputStream(CBOR.writeValueAsBytes(value));
      } catch (IOException e) {
        throw Status.INTERNAL
            .withDescription("can't encode " + type)
            .withCause(e)
            .asRuntimeException();
      }
    }

    @Override
    public T parse(InputStream stream) {
      try {
        return CBOR.readValue(stream, type);
      } catch (IOException e) {
        throw Status.INVALID_ARGUMENT
            .withDescription("malformed " + type.getName())
            .withCause(e)
            .asRuntimeException();
      }
    }
  }
}
