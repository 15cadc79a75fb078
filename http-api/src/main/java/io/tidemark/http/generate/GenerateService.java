package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.clock.Ticker;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.ErrorHandler;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.LeaderHeader;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.WriteGuards;
import io.tidemark.http.forward.Forwarder;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.RequestProgress;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.support.failure.Causes;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets IDs from the node and encodes the response bodies. Shared by all connections. */
public final class GenerateService {

  private static final Logger LOG = LoggerFactory.getLogger(GenerateService.class);

  private static final WriteGuards GUARDS = new WriteGuards(List.of(Guard.IDEMPOTENCY_KEY), false);

  private static final byte[] ID_BEGIN = ascii("{\"id\":");
  private static final byte[] IDS_BEGIN = ascii("{\"ids\":[");
  private static final byte[] IDS_END = ascii("]");
  private static final byte[] FIRST_BEGIN = ascii(",\"first\":\"");
  private static final byte[] LAST_BEGIN = ascii("\",\"last\":\"");
  private static final byte[] LAST_END = ascii("\"");
  private static final byte[] OBJECT_END = ascii("}");

  /** Reports a cancelled document in every format, because plain text has no room for it. */
  private static final AsciiString DOCUMENT_STATE = AsciiString.cached("Document-State");

  /** Larger bodies go into direct buffers, which the socket reads without a copy. */
  private static final int HEAP_BYTES_MAX = 512;

  private final IdIssuing issuing;
  private final BooleanSupplier leads;
  private final RequestContexts contexts;
  private final RequestIds requestIds;
  private final WaitingRequests waiting;
  private final CorsPolicy crossOrigin;
  private final RequestMeters meters;
  private final @Nullable Forwarder forwarder;
  private final CachedTimeFormat expiries = new CachedTimeFormat(DateTimeFormatter.ISO_INSTANT);
  private final FastThreadLocal<IdText> texts =
      new FastThreadLocal<>() {
        @Override
        protected IdText initialValue() {
          return new IdText();
        }
      };

  /**
   * @param leads whether this node is the leader
   * @param forwarder null on a voter
   */
  public GenerateService(
      IdIssuing issuing,
      BooleanSupplier leads,
      RequestContexts contexts,
      RequestIds requestIds,
      WaitingRequests waiting,
      CorsPolicy crossOrigin,
      RequestMeters meters,
      @Nullable Forwarder forwarder) {
    this.forwarder = forwarder;
    this.issuing = issuing;
    this.leads = leads;
    this.contexts = contexts;
    this.requestIds = requestIds;
    this.waiting = waiting;
    this.crossOrigin = crossOrigin;
    this.meters = meters;
  }

  /** Returns a pacer for one connection or stream. */
  BatchPacer pacer() {
    return new BatchPacer(waiting);
  }

  /** Returns null on a voter. */
  @Nullable Forwarder forwarder() {
    return forwarder;
  }

  RequestMeters meters() {
    return meters;
  }

  /** Returns a counter of other routes' responses for one connection. */
  PassedRequests passedRequests() {
    return new PassedRequests(meters, contexts);
  }

  /** Returns a request factory for one connection. */
  RequestEnvelopes requestFactory(Ticker ticker) {
    return new RequestEnvelopes(contexts.connection(), requestIds.series(), crossOrigin, ticker);
  }

  /** Applies the query's tenant and the idempotency key, if any, to a request. */
  ParsedGenerateRequest resolve(RequestEnvelope envelope, ParsedGenerateRequest parsed) {
    TenantId tenant = ParsedGenerateRequest.tenant(envelope.query());
    ParsedGenerateRequest addressed =
        tenant == null
            ? parsed
            : parsed.withContext(contexts.forTenant(envelope.context(), tenant));
    HttpHeaders headers = envelope.head().headers();
    GUARDS.check(headers::contains);
    // A document reference already makes the request idempotent.
    Idempotency name =
        parsed.request().idempotency() == null && headers.contains(IdempotencyKey.NAME)
            ? IdempotencyKey.of(headers.getAll(IdempotencyKey.NAME))
            : null;
    return name == null ? addressed : addressed.withIdempotency(name);
  }

  /** Returns the generation for cached requests; see {@link RequestContexts#generation}. */
  long generation() {
    return contexts.generation();
  }

  RequestIds.Series requestIds() {
    return requestIds.series();
  }

  /** Serves a request from memory, or returns null if it has to wait. */
  @Nullable HttpReply tryIssue(
      RequestEnvelope envelope, ParsedGenerateRequest parsed, ByteBufAllocator allocator) {
    if (parsed.request().idempotency() != null
        || (forwarder != null && !parsed.request().isPlain())) {
      return null;
    }
    IdText text = beginBody(parsed);
    Result<IdText> result;
    try {
      result = issuing.tryIssue(parsed.request(), text);
    } catch (RuntimeException e) {
      return fault(envelope, e);
    }
    return switch (result) {
      case null -> null;
      case Result.Success<IdText> _ -> finishReply(parsed, text, OBJECT_END, allocator);
      case Result.Failure<IdText>(var problem) -> HttpReply.problem(envelope, problem);
    };
  }

  /**
   * Serves a repeat of an earlier request from memory.
   *
   * @return the body, a failure, or null if the request must take the normal path; no IDs reach the
   *     client in that case
   */
  @Nullable Result<IdText> tryIssueRepeat(ParsedGenerateRequest parsed) {
    IdText text = beginBody(parsed);
    try {
      Result<IdText> result = issuing.tryIssue(parsed.request(), text);
      if (result instanceof Result.Success) {
        end(parsed, text, OBJECT_END);
      }
      return result;
    } catch (RuntimeException e) {
      LOG.warn("could not issue {} from memory; retrying on the normal path", parsed.request(), e);
    }
    return null;
  }

  /**
   * Serves a request that has to wait.
   *
   * @param body the body of the request, in case it has to be forwarded
   * @param callback receives the response, on the connection's event loop
   */
  void issue(
      ChannelHandlerContext context,
      RequestEnvelope envelope,
      ParsedGenerateRequest parsed,
      byte[] body,
      RequestProgress progress,
      Consumer<HttpReply> callback) {
    if (forwarder != null && !parsed.request().isPlain()) {
      progress.waitFor(Wait.VOTER);
      forwarder.send(
          context.channel(),
          envelope.head(),
          envelope.id(),
          body,
          new ForwardedReply(
              envelope, meters.of(envelope.head(), parsed.request().context().caller()), callback));
      return;
    }
    IssueRequest request = parsed.request();
    var _ =
        start(
                context.channel(),
                envelope,
                request.withContext(request.context().named(envelope.id()).reportingTo(progress)))
            .handleAsync(
                (result, failure) -> {
                  callback.accept(
                      failure == null
                          ? reply(envelope, parsed, result, context.alloc())
                          : fault(envelope, Causes.unwrap(failure)));
                  return true;
                },
                context.executor())
            .exceptionally(thrown -> abandon(context, envelope, thrown));
  }

  /**
   * Closes the connection after a failure such as running out of memory. Later responses would
   * otherwise wait forever for the missing one.
   */
  private static boolean abandon(
      ChannelHandlerContext context, RequestEnvelope envelope, Throwable thrown) {
    if (context.channel().isOpen()) {
      LOG.warn(
          "request {} got no response; closing its connection",
          envelope.id(),
          Causes.unwrap(thrown));
      var _ = context.close();
    }
    return false;
  }

  /** Issues asynchronously, and uses a virtual thread only if the node has to block. */
  private CompletionStage<Result<IssuedIds>> start(
      Channel channel, RequestEnvelope envelope, IssueRequest request) {
    Claim claim = Claim.blocking(envelope.context().caller());
    RunningRequest running =
        waiting.begin(claim, new Requester(Work.CHANGE, () -> !channel.isActive()));
    try {
      return issuing.issue(
          request.in(running),
          task ->
              waiting
                  .<Result<IssuedIds>>run(
                      claim, running, () -> logged(envelope, task), Result::failure)
                  .toCompletableFuture());
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private static <T> T logged(RequestEnvelope envelope, Supplier<T> task) {
    try (var _ = envelope.logScope()) {
      return task.get();
    }
  }

  private HttpReply reply(
      RequestEnvelope envelope,
      ParsedGenerateRequest parsed,
      Result<IssuedIds> result,
      ByteBufAllocator allocator) {
    return switch (result) {
      case Result.Success<IssuedIds>(var ids) -> {
        IdText text = beginBody(parsed);
        try {
          ids.writer().accept(text);
        } catch (RuntimeException e) {
          yield fault(envelope, e);
        }
        HttpReply reply = finishReply(parsed, text, objectEnd(ids), allocator);
        yield parsed.request().idempotency() == null ? reply : reply.with(idempotencyHeaders(ids));
      }
      case Result.Failure<IssuedIds>(var problem) -> HttpReply.problem(envelope, problem);
    };
  }

  /** Returns the end of a JSON response, with the fields that most responses lack. */
  private static byte[] objectEnd(IssuedIds ids) {
    if (!ids.cancelled() && ids.warnings().isEmpty()) {
      return OBJECT_END;
    }
    String state = ids.cancelled() ? ",\"state\":\"cancelled\"" : "";
    String warnings =
        ids.warnings().isEmpty()
            ? ""
            : ",\"warnings\":" + ApiJson.MAPPER.valueToTree(ids.warnings());
    return (state + warnings + "}").getBytes(StandardCharsets.UTF_8);
  }

  private Map<AsciiString, CharSequence> idempotencyHeaders(IssuedIds ids) {
    Map<AsciiString, CharSequence> headers = new HashMap<>();
    headers.put(LeaderHeader.NAME, String.valueOf(leads.getAsBoolean()));
    if (ids.replayed()) {
      headers.put(IdempotencyKey.REPLAYED, "true");
    }
    if (ids.cancelled()) {
      headers.put(DOCUMENT_STATE, "cancelled");
    }
    ids.until()
        .ifPresent(end -> headers.put(IdempotencyKey.EXPIRES, expiries.of(end.toEpochMilli())));
    return headers;
  }

  /** Logs an internal error and returns its response. */
  private HttpReply fault(RequestEnvelope envelope, Throwable cause) {
    try (var _ = envelope.logScope()) {
      ErrorHandler.report(envelope.id(), envelope.method(), envelope.path(), cause);
    }
    return HttpReply.problem(envelope, HttpProblems.internalError(envelope.id(), false));
  }

  private IdText beginBody(ParsedGenerateRequest parsed) {
    IdText text = texts.get();
    if (parsed.plain()) {
      return text.begin(IdText.Shape.LINES);
    }
    text.begin(IdText.Shape.JSON_STRINGS);
    text.append(parsed.counted() ? IDS_BEGIN : ID_BEGIN);
    return text;
  }

  private static HttpReply finishReply(
      ParsedGenerateRequest parsed, IdText text, byte[] objectEnd, ByteBufAllocator allocator) {
    end(parsed, text, objectEnd);
    return HttpReply.ids(
        parsed.plain() ? HttpReply.PLAIN : HttpReply.JSON, copied(text, allocator));
  }

  private static void end(ParsedGenerateRequest parsed, IdText text, byte[] objectEnd) {
    if (!parsed.plain()) {
      if (parsed.counted()) {
        endList(text);
      }
      text.append(objectEnd);
    }
  }

  private static void endList(IdText text) {
    text.append(IDS_END);
    if (text.isRun()) {
      text.append(FIRST_BEGIN);
      text.appendFirst();
      text.append(LAST_BEGIN);
      text.appendLast();
      text.append(LAST_END);
    }
  }

  private static ByteBuf copied(IdText text, ByteBufAllocator allocator) {
    int length = text.length();
    return length <= HEAP_BYTES_MAX
        ? Unpooled.wrappedBuffer(Arrays.copyOf(text.array(), length))
        : allocator.directBuffer(length).writeBytes(text.array(), 0, length);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
