package io.tidemark.node.cluster.exchange;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.cbor.CBORMapper;

/**
 * The RPCs of the peer exchange: gRPC methods with CBOR payloads, all unary except {@link
 * #COUNTERS}. The protocol version is part of the service name, so a node with another version
 * returns UNIMPLEMENTED. Fields may be added within a version, because unknown fields are ignored.
 *
 * @param <Q> request
 * @param <A> response
 */
public final class PeerRpc<Q, A> {

  /** The name of the service, with the protocol's version. */
  static final String SERVICE = "tidemark.exchange.v1";

  /** The largest payload: a log entry plus the other fields of its request. */
  static final int PAYLOAD_BYTES_MAX = 5 << 20;

  private static final ObjectMapper CBOR =
      CBORMapper.builder()
          .configureForJackson2()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  public static final PeerRpc<Probe.Request, Probe.Response> PROBE =
      new PeerRpc<>("Probe", Probe.Request.class, Probe.Response.class, PeerExchange::probe);
  public static final PeerRpc<Propose.Request, Propose.Response> PROPOSE =
      new PeerRpc<>(
          "Propose", Propose.Request.class, Propose.Response.class, PeerExchange::propose);
  public static final PeerRpc<Inquiry.Request, Inquiry.Response> STATUS =
      new PeerRpc<>("Status", Inquiry.Request.class, Inquiry.Response.class, PeerExchange::status);
  public static final PeerRpc<ReadIndex.Request, ReadIndex.Response> READ_INDEX =
      new PeerRpc<>(
          "ReadIndex", ReadIndex.Request.class, ReadIndex.Response.class, PeerExchange::readIndex);
  public static final PeerRpc<Applied.Request, Applied.Response> APPLIED =
      new PeerRpc<>(
          "Applied", Applied.Request.class, Applied.Response.class, PeerExchange::applied);

  public static final PeerRpc<HandOver.Request, HandOver.Response> HAND_OVER =
      new PeerRpc<>(
          "HandOver", HandOver.Request.class, HandOver.Response.class, PeerExchange::handOver);

  public static final PeerRpc<HandOver.Notice, Boolean> GIVE_WAY =
      new PeerRpc<>("GiveWay", HandOver.Notice.class, Boolean.class, PeerExchange::giveWay);

  public static final PeerRpc<Admit.Request, Admit.Response> ADMIT =
      new PeerRpc<>("Admit", Admit.Request.class, Admit.Response.class, PeerExchange::admit);

  public static final PeerRpc<ChangeMembers.Request, ChangeMembers.Response> CHANGE_MEMBERS =
      new PeerRpc<>(
          "ChangeMembers",
          ChangeMembers.Request.class,
          ChangeMembers.Response.class,
          PeerExchange::changeMembers);

  public static final PeerRpc<Dismiss.Request, Dismiss.Response> DISMISS =
      new PeerRpc<>(
          "Dismiss", Dismiss.Request.class, Dismiss.Response.class, PeerExchange::dismiss);

  public static final PeerRpc<Drain.Request, Drain.Response> DRAIN =
      new PeerRpc<>("Drain", Drain.Request.class, Drain.Response.class, PeerExchange::drain);

  public static final PeerRpc<TakeSnapshot.Request, TakeSnapshot.Response> TAKE_SNAPSHOT =
      new PeerRpc<>(
          "TakeSnapshot",
          TakeSnapshot.Request.class,
          TakeSnapshot.Response.class,
          PeerExchange::takeSnapshot);

  public static final PeerRpc<Pending.Request, Pending.Response> PENDING =
      new PeerRpc<>(
          "Pending", Pending.Request.class, Pending.Response.class, PeerExchange::pending);

  public static final PeerRpc<OfferCheckpoint.Request, OfferCheckpoint.Response> OFFER_CHECKPOINT =
      new PeerRpc<>(
          "OfferCheckpoint",
          OfferCheckpoint.Request.class,
          OfferCheckpoint.Response.class,
          PeerExchange::offerCheckpoint);

  public static final PeerRpc<ReadCheckpoint.Request, ReadCheckpoint.Response> READ_CHECKPOINT =
      new PeerRpc<>(
          "ReadCheckpoint",
          ReadCheckpoint.Request.class,
          ReadCheckpoint.Response.class,
          PeerExchange::readCheckpoint);

  public static final PeerRpc<ReportKeys.Request, ReportKeys.Response> REPORT_KEYS =
      new PeerRpc<>(
          "ReportKeys",
          ReportKeys.Request.class,
          ReportKeys.Response.class,
          PeerExchange::reportKeys);

  /** Asks for the counters of issued IDs. */
  public static final PeerRpc<ReportTraffic.Request, ReportTraffic.Response> REPORT_TRAFFIC =
      new PeerRpc<>(
          "ReportTraffic",
          ReportTraffic.Request.class,
          ReportTraffic.Response.class,
          PeerExchange::reportTraffic);

  public static final PeerRpc<ReportArchive.Request, ReportArchive.Response> REPORT_ARCHIVE =
      new PeerRpc<>(
          "ReportArchive",
          ReportArchive.Request.class,
          ReportArchive.Response.class,
          PeerExchange::reportArchive);

  public static final PeerRpc<ProbeStore.Request, ProbeStore.Response> PROBE_STORE =
      new PeerRpc<>(
          "ProbeStore",
          ProbeStore.Request.class,
          ProbeStore.Response.class,
          PeerExchange::probeStore);

  public static final PeerRpc<IssuerPropose.Request, Propose.Response> ISSUER_PROPOSE =
      new PeerRpc<>(
          "IssuerPropose",
          IssuerPropose.Request.class,
          Propose.Response.class,
          (exchange, request) -> exchange.issuers().propose(request));
  public static final PeerRpc<IssuerPoll.Request, IssuerPoll.Response> ISSUER_POLL =
      new PeerRpc<>(
          "IssuerPoll",
          IssuerPoll.Request.class,
          IssuerPoll.Response.class,
          (exchange, request) -> exchange.issuers().poll(request));
  public static final PeerRpc<IssuerWatch.Request, IssuerWatch.Response> ISSUER_WATCH =
      new PeerRpc<>(
          "IssuerWatch",
          IssuerWatch.Request.class,
          IssuerWatch.Response.class,
          (exchange, request) -> exchange.issuers().watch(request));

  /** The one method that isn't unary; see {@link CounterStream}. */
  static final MethodDescriptor<CounterFrames.Request, CounterFrames.Response> COUNTERS =
      describe(
          "Counters",
          MethodType.BIDI_STREAMING,
          new CborMarshaller<>(CounterFrames.Request.class, CounterFrames.REQUEST_BYTES_MAX),
          CounterFrames.Response.class);

  private final MethodDescriptor<Q, A> descriptor;
  private final BiFunction<PeerExchange, Q, CompletableFuture<A>> handler;

  private PeerRpc(
      String name,
      Class<Q> request,
      Class<A> response,
      BiFunction<PeerExchange, Q, CompletableFuture<A>> handler) {
    this.descriptor = describe(name, MethodType.UNARY, new CborMarshaller<>(request), response);
    this.handler = handler;
  }

  private static <Q, A> MethodDescriptor<Q, A> describe(
      String name, MethodType type, CborMarshaller<Q> request, Class<A> response) {
    return MethodDescriptor.<Q, A>newBuilder()
        .setType(type)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
        .setRequestMarshaller(request)
        .setResponseMarshaller(new CborMarshaller<>(response))
        .build();
  }

  MethodDescriptor<Q, A> descriptor() {
    return descriptor;
  }

  CompletableFuture<A> handle(PeerExchange exchange, Q request) {
    return handler.apply(exchange, request);
  }

  private record CborMarshaller<T>(Class<T> type, int bytesMax)
      implements MethodDescriptor.Marshaller<T> {
    /** For a message that only gRPC's limit bounds. */
    CborMarshaller(Class<T> type) {
      this(type, Integer.MAX_VALUE);
    }

    @Override
    public InputStream stream(T value) {
      try {
        return new ByteArrayInputStream(CBOR.writeValueAsBytes(value));
      } catch (JacksonException e) {
        throw Status.INTERNAL
            .withDescription("can't encode " + type)
            .withCause(e)
            .asRuntimeException();
      }
    }

    @Override
    public T parse(InputStream stream) {
      try {
        // Jackson would stop before the end of the stream, where the checksum is verified.
        byte[] bytes = stream.readNBytes(bytesMax);
        if (stream.read() >= 0) {
          throw new IOException("it has more than %d bytes".formatted(bytesMax));
        }
        return CBOR.readValue(bytes, type);
      } catch (IOException | JacksonException e) {
        throw Status.INVALID_ARGUMENT
            .withDescription("malformed " + type.getName())
            .withCause(e)
            .asRuntimeException();
      }
    }
  }
}
