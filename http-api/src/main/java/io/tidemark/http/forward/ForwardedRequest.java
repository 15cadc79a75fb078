package io.tidemark.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.Forwarding.Target;
import io.tidemark.node.service.request.LoadControl.Place;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request on its way through a voter. Confined to the client's event loop.
 *
 * <ol>
 *   <li>It is sent again only if it certainly had no effect: it was never sent, it only reads, or
 *       the voter refused it because it is starting or draining.
 *   <li>It is never sent again once the sink has a part of a response.
 *   <li>It is abandoned when the client's channel closes.
 * </ol>
 */
public final class ForwardedRequest {
  static final int ATTEMPTS_MAX = 4;

  /** No attempt starts later than this after the first. */
  private static final long RETRY_NANOS_MAX = 8_000_000_000L;

  private static final long SILENCE_CHECK_MILLIS = 1_000;

  /** Above the longest long poll, and below the time after which an idle connection is closed. */
  private static final long QUIET_MILLIS_MAX = 110_000;

  private static final int REFUSAL_BYTES_MAX = 16 << 10;

  private final Forwarder forwarder;
  private final Channel client;
  private final boolean reads;
  private final Supplier<@Nullable Place> entry;
  private final boolean polls;

  private final CompletableFuture<Boolean> done = new CompletableFuture<>();

  private final Function<Target, FullHttpRequest> message;
  private final ResponseSink sink;
  private final ChannelFutureListener clientClosed = _ -> abandon();
  private @Nullable Place place;
  private long startNanos;
  private int attempts;
  private boolean ended;
  private @Nullable Attempt attempt;

  ForwardedRequest(
      Forwarder forwarder,
      Channel client,
      HttpMethod method,
      Supplier<@Nullable Place> entry,
      boolean polls,
      Function<Target, FullHttpRequest> message,
      ResponseSink sink) {
    this.forwarder = forwarder;
    this.client = client;
    this.reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    this.entry = entry;
    this.polls = polls;
    this.message = message;
    this.sink = sink;
  }

  void start() {
    place = entry.get();
    if (place == null) {
      ended = true;
      sink.failed(Forwarder.OVERLOADED);
      return;
    }
    // A client loses nothing if a shutdown cuts off a read that is only waiting.
    Problem refusal =
        forwarder.voters().admit(reads && polls ? CompletableFuture.completedFuture(true) : done);
    if (refusal != null) {
      fail(refusal);
      return;
    }
    startNanos = client.eventLoop().ticker().nanoTime();
    var _ = client.closeFuture().addListener(clientClosed);
    chooseVoter();
  }

  /** Abandons the request without telling the sink. Thread-safe. */
  public void cancel() {
    client.eventLoop().execute(this::end);
  }

  /** Pauses or resumes the response, to match the client's speed. */
  void setReading(boolean reading) {
    if (attempt != null) {
      attempt.connection.setReading(reading);
    }
  }

  private void chooseVoter() {
    attempts++;
    var _ =
        forwarder
            .voters()
            .target()
            .thenAcceptAsync(
                found -> {
                  switch (found) {
                    case Result.Success<Target>(Target target) -> connect(target);
                    case Result.Failure<Target>(Problem problem) -> fail(problem);
                  }
                },
                client.eventLoop());
  }

  private void connect(Target target) {
    if (ended) {
      return;
    }
    Future<VoterConnections.Connection> acquired = forwarder.connections().acquire(client, target);
    var _ =
        acquired.addListener(_ -> {
          if (!acquired.isSuccess()) {
            retryOrFail(target, String.valueOf(acquired.cause().getMessage()));
          } else if (ended) {
            acquired.getNow().release();
          } else {
            send(new Attempt(target, acquired.getNow()));
          }
        });
  }

  private void send(Attempt next) {
    attempt = next;
    try {
      next.connection.send(message.apply(next.target), next);
    } catch (IllegalArgumentException e) {
      // HTTP/2 is more lenient. The exception's text may quote a credential.
      end();
      sink.failed(HttpProblems.invalid("headers", "must not contain control characters").problem());
    }
  }

  /** For a request that had no effect. */
  private void retryOrFail(Target target, String why) {
    if (!retry(target)) {
      fail(
          Problem.unavailable(
              Problem.Code.NO_QUORUM,
              "this issuer can't reach voter %s at %s:%d: %s"
                  .formatted(
                      target.name(),
                      target.address().getHostString(),
                      target.address().getPort(),
                      why)));
    }
  }

  private boolean retry(Target failed) {
    forwarder.voters().failed(failed);
    if (!mayRetry()) {
      return false;
    }
    chooseVoter();
    return true;
  }

  private boolean mayRetry() {
    return !ended
        && attempts < ATTEMPTS_MAX
        && client.eventLoop().ticker().nanoTime() - startNanos <= RETRY_NANOS_MAX;
  }

  private void fail(Problem problem) {
    if (!ended) {
      end();
      sink.failed(problem);
    }
  }

  private void abandon() {
    if (!ended) {
      end();
      sink.abandoned(client.eventLoop().ticker().nanoTime() - startNanos);
    }
  }

  private void end() {
    if (ended) {
      return;
    }
    ended = true;
    if (attempt != null) {
      attempt.finish(false);
    }
    var _ = client.closeFuture().removeListener(clientClosed);
    if (place != null) {
      place.release();
    }
    done.complete(true);
  }

  /** Returns the code of a problem if the request had no effect, or else an empty string. */
  private static String refusalCode(byte[] problem) {
    try {
      JsonFields fields = JsonFields.parse(problem);
      return fields.text("outcome").orElse("").equals("refused")
          ? fields.text("code").orElse("")
          : "";
    } catch (MalformedJsonException e) {
      return "";
    }
  }

  /** The exchange with one voter. */
  private final class Attempt implements VoterConnections.User {
    private final Target target;
    private final VoterConnections.Connection connection;
    private final Future<?> silenceCheck;
    private boolean heard = true;
    private long quietMillis;
    private boolean begun;
    private boolean reusable;

    /** A 503 response, which is held back until its body shows whether to retry. */
    private @Nullable HttpResponse refusal;

    private final ByteArrayOutputStream refusalBody = new ByteArrayOutputStream(0);

    Attempt(Target target, VoterConnections.Connection connection) {
      this.target = target;
      this.connection = connection;
      this.silenceCheck =
          client
              .eventLoop()
              .scheduleWithFixedDelay(
                  this::checkSilence,
                  SILENCE_CHECK_MILLIS,
                  SILENCE_CHECK_MILLIS,
                  TimeUnit.MILLISECONDS);
    }

    /** A long poll is quiet too, so only the watch can tell that a voter is frozen or cut off. */
    private void checkSilence() {
      quietMillis = heard || !client.isWritable() ? 0 : quietMillis + SILENCE_CHECK_MILLIS;
      if (quietMillis >= QUIET_MILLIS_MAX) {
        String detail =
            "voter %s has sent nothing for %d s".formatted(target.name(), quietMillis / 1_000);
        fail(Problem.unknown(Problem.Code.NO_QUORUM, detail, reads));
      } else if (quietMillis > 0 && forwarder.voters().isSilent(target)) {
        closed("it has stopped responding");
      }
      heard = false;
    }

    @Override
    public void read(Object message) {
      heard = true;
      try {
        if (!(message instanceof HttpObject part) || part.decoderResult().isFailure()) {
          closed("its response is incomplete or malformed");
        } else if (part instanceof HttpResponse head) {
          readHead(head);
        } else {
          readContent(((HttpContent) part).content(), part instanceof LastHttpContent);
        }
      } finally {
        ReferenceCountUtil.release(message);
      }
    }

    private void readHead(HttpResponse head) {
      reusable = HttpUtil.isKeepAlive(head);
      HttpResponse copy =
          new DefaultHttpResponse(
              head.protocolVersion(), head.status(), forwarder.responseHeaders(head.headers()));
      if (head.status().equals(HttpResponseStatus.SERVICE_UNAVAILABLE)
          && HttpUtil.getContentLength(head, Long.MAX_VALUE) <= REFUSAL_BYTES_MAX) {
        refusal = copy;
      } else {
        begun = true;
        sink.head(copy);
      }
    }

    private void readContent(ByteBuf part, boolean last) {
      HttpResponse held = refusal;
      if (last) {
        finish(reusable);
      }
      if (held == null) {
        if (last) {
          end();
        }
        sink.content(part.retain(), last);
        return;
      }
      refusalBody.writeBytes(ByteBufUtil.getBytes(part));
      if (!last) {
        return;
      }
      String code = refusalCode(refusalBody.toByteArray());
      if (code.equals("not_ready")) {
        retryIfWatchHasMoved(held);
      } else if (!(code.equals("draining") && retry(target))) {
        passOn(held);
      }
    }

    /** The refusal may be about the request, so only the watch decides to leave the voter. */
    private void retryIfWatchHasMoved(HttpResponse held) {
      var _ =
          forwarder
              .voters()
              .target()
              .thenAcceptAsync(
                  found -> {
                    if (found instanceof Result.Success<Target>(Target next)
                        && !next.equals(target)
                        && mayRetry()) {
                      attempts++;
                      connect(next);
                    } else {
                      passOn(held);
                    }
                  },
                  client.eventLoop());
    }

    private void passOn(HttpResponse held) {
      if (!ended) {
        end();
        sink.head(held);
        sink.content(Unpooled.wrappedBuffer(refusalBody.toByteArray()), true);
      }
    }

    @Override
    public void closed(String why) {
      finish(false);
      if (reads && !begun) {
        retryOrFail(target, why);
        return;
      }
      String detail =
          "the connection from this issuer to voter %s failed: %s".formatted(target.name(), why);
      fail(Problem.unknown(Problem.Code.NO_QUORUM, detail, false));
    }

    void finish(boolean keep) {
      attempt = null;
      silenceCheck.cancel(false);
      if (keep) {
        connection.release();
      } else {
        connection.close();
      }
    }
  }
}
