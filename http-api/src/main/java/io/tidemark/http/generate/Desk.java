package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.CrossOrigin;
import io.tidemark.http.edge.Errors;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.Ticker;
import io.tidemark.http.edge.WaitingCalls;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.OnceIds;
import io.tidemark.node.service.Repetition;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets IDs from the node and encodes the response bodies. Shared by all connections. */
final class Desk {

  private static final Logger LOG = LoggerFactory.getLogger(Desk.class);

  private static final byte[] ID_BEGIN = ascii("{\"id\":");
  private static final byte[] IDS_BEGIN = ascii("{\"ids\":[");
  private static final byte[] IDS_END = ascii("]");
  private static final byte[] FIRST_BEGIN = ascii(",\"first\":\"");
  private static final byte[] LAST_BEGIN = ascii("\",\"last\":\"");
  private static final byte[] LAST_END = ascii("\"");
  private static final byte[] OBJECT_END = ascii("}");

  /** Larger bodies go into direct buffers, which the socket reads without a copy. */
  private static final int HEAP_BYTES_MAX = 512;

  private final IdIssuing issuing;
  private final RequestContexts contexts;
  private final RequestIds requestIds;
  private final WaitingCalls executor;
  private final CrossOrigin crossOrigin;
  private final SecondText expiries = new SecondText(DateTimeFormatter.ISO_INSTANT);
  private final FastThreadLocal<IdText> texts =
      new FastThreadLocal<>() {
        @Override
        protected IdText initialValue() {
          return new IdText();
        }
      };

  Desk(
      IdIssuing issuing,
      RequestContexts contexts,
      RequestIds requestIds,
      WaitingCalls executor,
      CrossOrigin crossOrigin) {
    this.issuing = issuing;
    this.contexts = contexts;
    this.requestIds = requestIds;
    this.executor = executor;
    this.crossOrigin = crossOrigin;
  }

  /** Returns a request factory for one connection. */
  HttpCalls calls(Ticker ticker) {
    return new HttpCalls(contexts.connection(), requestIds.series(), crossOrigin, ticker);
  }

  /** Applies the query's tenant and the idempotency key, if any, to a request. */
  Ask addressed(HttpCall call, Ask parsed) throws RefusedException {
    TenantId tenant = Ask.tenant(call.query());
    Ask addressed = tenant == null ? parsed : parsed.by(contexts.into(call.context(), tenant));
    // A document reference already makes the request idempotent.
    Repetition name =
        parsed.request().repetition() == null
            ? IdempotencyKey.of(call.head().headers().getAll(IdempotencyKey.NAME))
            : null;
    return name == null ? addressed : addressed.repeatedBy(name);
  }

  /** Returns the generation for cached requests; see {@link RequestContexts#generation}. */
  long generation() {
    return contexts.generation();
  }

  RequestIds.Series requestIds() {
    return requestIds.series();
  }

  /** Serves a request from memory, or returns null if it has to wait. */
  @Nullable HttpReply tryIssue(HttpCall call, Ask parsed, ByteBufAllocator allocator) {
    if (parsed.request().repetition() != null) {
      return null;
    }
    IdText text = beginBody(parsed);
    Answer<IdText> result;
    try {
      result = issuing.tryIssue(parsed.request(), text);
    } catch (RuntimeException e) {
      return fault(call, e);
    }
    return switch (result) {
      case null -> null;
      case Answer.Granted<IdText> _ -> finishReply(parsed, text, allocator);
      case Answer.Denied<IdText>(var problem) -> HttpReply.problem(call, Refusal.of(problem));
    };
  }

  /**
   * Serves a repeat of an earlier request from memory.
   *
   * @return the body, or null if the request must take the normal path; no IDs reach the client in
   *     that case
   */
  @Nullable IdText tryIssueAgain(Ask parsed) {
    IdText text = beginBody(parsed);
    try {
      if (issuing.tryIssue(parsed.request(), text) instanceof Answer.Granted) {
        end(parsed, text);
        return text;
      }
    } catch (RuntimeException e) {
      LOG.warn("could not issue {} from memory; retrying on the normal path", parsed.request(), e);
    }
    return null;
  }

  /**
   * Serves a request that has to wait.
   *
   * @param callback receives the response, on the connection's event loop
   */
  void issue(
      ChannelHandlerContext context, HttpCall call, Ask parsed, Consumer<HttpReply> callback) {
    if (parsed.request().repetition() == null) {
      replyWhenDone(
          context,
          call,
          issueAsync(call, parsed),
          ids -> reply(call, parsed, ids, context.alloc()),
          callback);
    } else {
      CompletionStage<Answer<OnceIds>> idempotent =
          issueIdempotent(call, parsed.request().named(call.id()));
      replyWhenDone(
          context,
          call,
          idempotent,
          ids -> idempotentReply(call, parsed, ids, context.alloc()),
          callback);
    }
  }

  private <T> void replyWhenDone(
      ChannelHandlerContext context,
      HttpCall call,
      CompletionStage<T> pending,
      Function<T, HttpReply> writing,
      Consumer<HttpReply> callback) {
    var _ =
        pending
            .handleAsync(
                (result, failure) -> {
                  callback.accept(
                      failure == null ? writing.apply(result) : fault(call, causeOf(failure)));
                  return true;
                },
                context.executor())
            .exceptionally(thrown -> abandon(context, call, thrown));
  }

  /**
   * Closes the connection after a failure such as running out of memory. Later responses would
   * otherwise wait forever for the missing one.
   */
  private static boolean abandon(ChannelHandlerContext context, HttpCall call, Throwable thrown) {
    if (context.channel().isOpen()) {
      LOG.warn("request {} got no response; closing its connection", call.id(), causeOf(thrown));
      var _ = context.close();
    }
    return false;
  }

  private CompletionStage<Answer<OnceIds>> issueIdempotent(HttpCall call, IssueRequest request) {
    try {
      CompletionStage<Answer<OnceIds>> later = issuing.issueOnceLater(request);
      if (later != null) {
        return later;
      }
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
    return executor.run(
        () -> {
          try (var _ = call.logged()) {
            return issuing.issueOnce(request);
          }
        },
        Answer::denied);
  }

  private HttpReply idempotentReply(
      HttpCall call, Ask parsed, Answer<OnceIds> result, ByteBufAllocator allocator) {
    return switch (result) {
      case Answer.Denied<OnceIds>(var problem) -> HttpReply.problem(call, Refusal.of(problem));
      case Answer.Granted<OnceIds>(OnceIds idempotent) -> {
        Map<AsciiString, CharSequence> headers = new HashMap<>();
        if (idempotent.again()) {
          headers.put(IdempotencyKey.REPLAYED, "true");
        }
        idempotent
            .until()
            .ifPresent(end -> headers.put(IdempotencyKey.EXPIRES, expiries.of(end.toEpochMilli())));
        yield reply(call, parsed, Answer.of(text -> text.addAll(idempotent.ids())), allocator)
            .with(headers);
      }
    };
  }

  /** Issues asynchronously, and uses a virtual thread only if the node has to block. */
  private CompletionStage<Answer<Consumer<IdText>>> issueAsync(HttpCall call, Ask parsed) {
    IssueRequest request = parsed.request().named(call.id());
    try {
      CompletionStage<Answer<Consumer<IdText>>> later = issuing.issueLater(request);
      if (later != null) {
        return later;
      }
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
    return executor.run(
        () -> {
          try (var _ = call.logged()) {
            return IdIssuing.written(issuing.issue(request));
          }
        },
        Answer::denied);
  }

  private static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private HttpReply reply(
      HttpCall call, Ask parsed, Answer<Consumer<IdText>> result, ByteBufAllocator allocator) {
    return switch (result) {
      case Answer.Granted<Consumer<IdText>>(var ids) -> {
        IdText text = beginBody(parsed);
        try {
          ids.accept(text);
        } catch (RuntimeException e) {
          yield fault(call, e);
        }
        yield finishReply(parsed, text, allocator);
      }
      case Answer.Denied<Consumer<IdText>>(var problem) ->
          HttpReply.problem(call, Refusal.of(problem));
    };
  }

  /** Logs an internal error and returns its response. */
  private HttpReply fault(HttpCall call, Throwable cause) {
    try (var _ = call.logged()) {
      Errors.report(call.id(), call.method(), call.path(), cause);
    }
    return HttpReply.problem(call, Refusal.fault(call.id(), false));
  }

  private IdText beginBody(Ask parsed) {
    IdText text = texts.get();
    if (parsed.plain()) {
      return text.begin(IdText.Shape.LINES);
    }
    text.begin(IdText.Shape.JSON_STRINGS);
    text.append(parsed.counted() ? IDS_BEGIN : ID_BEGIN);
    return text;
  }

  private static HttpReply finishReply(Ask parsed, IdText text, ByteBufAllocator allocator) {
    end(parsed, text);
    return HttpReply.ids(
        parsed.plain() ? HttpReply.PLAIN : HttpReply.JSON, copied(text, allocator));
  }

  private static void end(Ask parsed, IdText text) {
    if (!parsed.plain()) {
      if (parsed.counted()) {
        endList(text);
      }
      text.append(OBJECT_END);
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
