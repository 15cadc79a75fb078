package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.core.TenantId;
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

/** Asks the node, and writes what it grants. What all connections share. */
final class Desk {

  private static final Logger LOG = LoggerFactory.getLogger(Desk.class);

  private static final byte[] ID_BEGIN = ascii("{\"id\":");
  private static final byte[] IDS_BEGIN = ascii("{\"ids\":[");
  private static final byte[] IDS_END = ascii("]");
  private static final byte[] FIRST_BEGIN = ascii(",\"first\":\"");
  private static final byte[] LAST_BEGIN = ascii("\",\"last\":\"");
  private static final byte[] LAST_END = ascii("\"");
  private static final byte[] OBJECT_END = ascii("}");

  /** Larger bodies are kept outside of the heap, where the socket takes them from. */
  private static final int HEAP_BYTES_MAX = 512;

  private final IdIssuing issuing;
  private final RequestContexts contexts;
  private final RequestIds requestIds;
  private final WaitingCalls waitingCalls;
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
      WaitingCalls waitingCalls,
      CrossOrigin crossOrigin) {
    this.issuing = issuing;
    this.contexts = contexts;
    this.requestIds = requestIds;
    this.waitingCalls = waitingCalls;
    this.crossOrigin = crossOrigin;
  }

  /** For one connection. */
  HttpCalls calls(Ticker ticker) {
    return new HttpCalls(contexts.connection(), requestIds.series(), crossOrigin, ticker);
  }

  /** What was asked for, of the tenant that the query names if it names one. */
  Ask addressed(HttpCall call, Ask ask) throws RefusedException {
    TenantId tenant = Ask.tenant(call.query());
    Ask addressed = tenant == null ? ask : ask.by(contexts.into(call.context(), tenant));
    // What belongs to a document needs no other name.
    Repetition name =
        ask.request().repetition() == null
            ? IdempotencyKey.of(call.head().headers().getAll(IdempotencyKey.NAME))
            : null;
    return name == null ? addressed : addressed.repeatedBy(name);
  }

  /** Of what is remembered of requests: see {@link RequestContexts#generation}. */
  long generation() {
    return contexts.generation();
  }

  RequestIds.Series requestIds() {
    return requestIds.series();
  }

  /** Answers from memory; null if that is not possible right now and the request must wait. */
  @Nullable HttpReply tryIssue(HttpCall call, Ask ask, ByteBufAllocator allocator) {
    if (ask.request().repetition() != null) {
      return null;
    }
    IdText text = begun(ask);
    Answer<IdText> answer;
    try {
      answer = issuing.tryIssue(ask.request(), text);
    } catch (RuntimeException e) {
      return fault(call, e);
    }
    return switch (answer) {
      case null -> null;
      case Answer.Granted<IdText> _ -> ended(ask, text, allocator);
      case Answer.Denied<IdText>(var problem) -> HttpReply.problem(call, Refusal.of(problem));
    };
  }

  /**
   * Answers from memory what was asked for in the same words before.
   *
   * @return the body; null if the request is to be asked the usual way, for which nothing was
   *     issued that anybody was told of
   */
  @Nullable IdText tryIssueAgain(Ask ask) {
    IdText text = begun(ask);
    try {
      if (issuing.tryIssue(ask.request(), text) instanceof Answer.Granted) {
        end(ask, text);
        return text;
      }
    } catch (RuntimeException e) {
      LOG.warn("could not issue {} from memory; asking once more", ask.request(), e);
    }
    return null;
  }

  /**
   * Asks for what has to be waited for.
   *
   * @param answered gets what came of it, on the connection's event loop
   */
  void issue(ChannelHandlerContext context, HttpCall call, Ask ask, Consumer<HttpReply> answered) {
    if (ask.request().repetition() == null) {
      tell(context, call, asked(call, ask), ids -> told(call, ask, ids, context.alloc()), answered);
    } else {
      CompletionStage<Answer<OnceIds>> once = askedOnce(call, ask.request().named(call.id()));
      tell(context, call, once, ids -> toldOnce(call, ask, ids, context.alloc()), answered);
    }
  }

  private <T> void tell(
      ChannelHandlerContext context,
      HttpCall call,
      CompletionStage<T> asked,
      Function<T, HttpReply> writing,
      Consumer<HttpReply> answered) {
    var _ =
        asked
            .handleAsync(
                (answer, failure) -> {
                  answered.accept(
                      failure == null ? writing.apply(answer) : fault(call, causeOf(failure)));
                  return true;
                },
                context.executor())
            .exceptionally(thrown -> abandon(context, call, thrown));
  }

  /** Without memory, say: an answer is missing, and those behind it would wait for ever. */
  private static boolean abandon(ChannelHandlerContext context, HttpCall call, Throwable thrown) {
    if (context.channel().isOpen()) {
      LOG.warn("request {} got no answer; its connection is closed", call.id(), causeOf(thrown));
      var _ = context.close();
    }
    return false;
  }

  private CompletionStage<Answer<OnceIds>> askedOnce(HttpCall call, IssueRequest request) {
    try {
      CompletionStage<Answer<OnceIds>> later = issuing.issueOnceLater(request);
      if (later != null) {
        return later;
      }
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
    return waitingCalls.run(
        () -> {
          try (var _ = call.logged()) {
            return issuing.issueOnce(request);
          }
        },
        Answer::denied);
  }

  private HttpReply toldOnce(
      HttpCall call, Ask ask, Answer<OnceIds> answer, ByteBufAllocator allocator) {
    return switch (answer) {
      case Answer.Denied<OnceIds>(var problem) -> HttpReply.problem(call, Refusal.of(problem));
      case Answer.Granted<OnceIds>(OnceIds once) -> {
        Map<AsciiString, CharSequence> headers = new HashMap<>();
        if (once.again()) {
          headers.put(IdempotencyKey.REPLAYED, "true");
        }
        once.until()
            .ifPresent(end -> headers.put(IdempotencyKey.EXPIRES, expiries.of(end.toEpochMilli())));
        yield told(call, ask, Answer.of(text -> text.addAll(once.ids())), allocator).with(headers);
      }
    };
  }

  /** Asks on a virtual thread, which may wait, only if the node can't answer without one. */
  private CompletionStage<Answer<Consumer<IdText>>> asked(HttpCall call, Ask ask) {
    IssueRequest request = ask.request().named(call.id());
    try {
      CompletionStage<Answer<Consumer<IdText>>> later = issuing.issueLater(request);
      if (later != null) {
        return later;
      }
    } catch (RuntimeException e) {
      return CompletableFuture.failedStage(e);
    }
    return waitingCalls.run(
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

  private HttpReply told(
      HttpCall call, Ask ask, Answer<Consumer<IdText>> answer, ByteBufAllocator allocator) {
    return switch (answer) {
      case Answer.Granted<Consumer<IdText>>(var ids) -> {
        IdText text = begun(ask);
        try {
          ids.accept(text);
        } catch (RuntimeException e) {
          yield fault(call, e);
        }
        yield ended(ask, text, allocator);
      }
      case Answer.Denied<Consumer<IdText>>(var problem) ->
          HttpReply.problem(call, Refusal.of(problem));
    };
  }

  /** A fault of this node; it goes into the log. */
  private HttpReply fault(HttpCall call, Throwable cause) {
    try (var _ = call.logged()) {
      Errors.report(call.id(), call.method(), call.path(), cause);
    }
    return HttpReply.problem(call, Refusal.fault(call.id(), false));
  }

  private IdText begun(Ask ask) {
    IdText text = texts.get();
    if (ask.plain()) {
      return text.begin(IdText.Shape.LINES);
    }
    text.begin(IdText.Shape.JSON_STRINGS);
    text.append(ask.counted() ? IDS_BEGIN : ID_BEGIN);
    return text;
  }

  private static HttpReply ended(Ask ask, IdText text, ByteBufAllocator allocator) {
    end(ask, text);
    return HttpReply.ids(ask.plain() ? HttpReply.PLAIN : HttpReply.JSON, copied(text, allocator));
  }

  private static void end(Ask ask, IdText text) {
    if (!ask.plain()) {
      if (ask.counted()) {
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
