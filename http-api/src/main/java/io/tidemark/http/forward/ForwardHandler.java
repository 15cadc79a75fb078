package io.tidemark.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.clock.Ticker;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.ContentCodings;
import io.tidemark.http.edge.ContinueResponse;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.ServerErrorLog;
import io.tidemark.http.edge.TraceContext;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.request.Problem;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the requests of one connection or HTTP/2 stream, except those about this process, which
 * go on to Micronaut. The handler before it must pass on one request at a time.
 *
 * <p>A request's body is small and is collected. The response is streamed at the client's speed.
 */
public final class ForwardHandler extends ChannelDuplexHandler {
  /** A reset of the root key is local so that it is refused: it needs a particular voter's disk. */
  private static final Pattern LOCAL =
      Pattern.compile(
          "/|/(health|metrics|version|logs|console|docs|openapi\\.json|v1/cluster/debug|v1/access/(proof|root-key))(/.*)?");

  /**
   * This much of a body is outside the budget, like the headers, so that small requests always
   * pass.
   */
  private static final int FREE_BODY_BYTES = ServerLimits.HEADERS_BYTES_MAX;

  private static final Pattern UPLOAD =
      Pattern.compile("/v1/namespaces/[^/]+/documents/(import-file|reconcile)");
  private static final Problem FILE_TOO_LARGE =
      Problem.refused(
          Problem.Code.BODY_TOO_LARGE,
          "an issuer node forwards files of up to %d MiB; send this one to a voter, or use the tidemark command"
              .formatted(ServerLimits.BODY_BYTES_MAX >> 20));

  private static final int BODY_SECONDS_MAX = 30;
  private static final Problem BODY_TOO_SLOW =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          "the request's body did not arrive within %d s; retry, or send the request to a voter"
              .formatted(BODY_SECONDS_MAX));

  private final Forwarder forwarder;
  private final Supplier<? extends CharSequence> date;
  private final RequestIds.Series requestIds;
  private final Ticker ticker;

  /** Whether the body that is arriving belongs to a request of this handler. */
  private boolean inBody;

  /** The request whose response has not ended. */
  private @Nullable Relay relay;

  private @Nullable ChannelPromise closeWanted;
  private boolean timedOut;

  public ForwardHandler(
      Forwarder forwarder,
      RequestIds.Series requestIds,
      Supplier<? extends CharSequence> date,
      Ticker ticker) {
    this.date = date;
    this.forwarder = forwarder;
    this.requestIds = requestIds;
    this.ticker = ticker;
  }

  /** Returns the path if the request is for a voter. Micronaut rejects malformed requests. */
  private static @Nullable String forwardedPath(HttpRequest head) {
    try {
      String path = head.decoderResult().isSuccess() ? new URI(head.uri()).getRawPath() : null;
      return path == null || LOCAL.matcher(path).matches() ? null : path;
    } catch (URISyntaxException e) {
      return null;
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest head) {
      String path = forwardedPath(head);
      inBody = path != null;
      if (path != null) {
        Relay next = new Relay(context, head, path);
        relay = next;
        next.begin();
      }
    }
    if (!inBody) {
      context.fireChannelRead(message);
      return;
    }
    try {
      if (message instanceof HttpContent part) {
        inBody = !(part instanceof LastHttpContent);
        if (relay != null) {
          relay.collect(part);
        }
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (relay != null) {
      relay.pace();
    }
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    timedOut |= event instanceof IdleStateEvent idle && idle.state() == IdleState.ALL_IDLE;
    context.fireUserEventTriggered(event);
  }

  /** Micronaut doesn't know of forwarded requests, so its graceful shutdown would cut them off. */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (relay == null || timedOut || closeWanted != null) {
      var _ = context.close(promise);
    } else {
      closeWanted = promise;
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (relay != null) {
      relay.takeBody();
    }
    if (closeWanted != null) {
      closeWanted.trySuccess();
    }
  }

  /** One request and its response. */
  private final class Relay implements ResponseSink {
    private final ChannelHandlerContext context;
    private final HttpRequest request;
    private final String path;
    private final String id;
    private final long startNanos = ticker.nanos();
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private final InetAddress address;
    private int budgeted;
    private @Nullable ScheduledFuture<?> bodyDeadline;
    private @Nullable ForwardedRequest forwarded;
    private boolean begun;
    private boolean closes;

    Relay(ChannelHandlerContext context, HttpRequest request, String path) {
      this.context = context;
      this.request = request;
      this.path = path;
      this.address = forwarder.address(context.channel(), request);
      this.id = requestIds.of(request.headers().get(ResponseFactory.REQUEST_ID));
      this.closes =
          !request.protocolVersion().isKeepAliveDefault() || !HttpUtil.isKeepAlive(request);
    }

    void begin() {
      boolean continues = HttpUtil.is100ContinueExpected(request);
      Problem refusal = refusal();
      if (refusal != null) {
        closes |= continues; // The client may or may not send the body.
        failed(refusal);
      } else if (continues) {
        ContinueResponse.send(context);
        context.flush();
      }
    }

    private @Nullable Problem refusal() {
      // Also ends a loop, if a voter's address leads to an issuer.
      if (request.headers().contains(ForwardedClient.HEADER)) {
        return ForwardedClient.UNVERIFIED;
      }
      return HttpUtil.getContentLength(request, 0L) > ServerLimits.BODY_BYTES_MAX
          ? tooLarge()
          : ContentCodings.check(
              List.of(), request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING));
    }

    private Problem tooLarge() {
      return UPLOAD.matcher(path).matches() ? FILE_TOO_LARGE : HttpProblems.bodyTooLarge();
    }

    void collect(HttpContent part) {
      int length = part.content().readableBytes();
      if (part.decoderResult().isFailure()) {
        closes = true;
        failed(HttpProblems.malformedBody());
      } else if (length > ServerLimits.BODY_BYTES_MAX - body.size()) {
        failed(tooLarge());
      } else if (!reserve(body.size() + length)) {
        failed(Forwarder.OVERLOADED);
      } else {
        body.writeBytes(ByteBufUtil.getBytes(part.content()));
        if (part instanceof LastHttpContent) {
          forwarded = forwarder.send(context.channel(), request, id, takeBody(), this);
        } else if (bodyDeadline == null) {
          bodyDeadline =
              context.executor().schedule(this::bodyTimedOut, BODY_SECONDS_MAX, TimeUnit.SECONDS);
        }
      }
    }

    private boolean reserve(int bodyBytes) {
      int more = bodyBytes - FREE_BODY_BYTES - budgeted;
      if (more > 0) {
        if (!forwarder.tryReserveArriving(request, address, more)) {
          return false;
        }
        budgeted += more;
      }
      return true;
    }

    private void bodyTimedOut() {
      closes = true;
      failed(BODY_TOO_SLOW);
    }

    byte[] takeBody() {
      byte[] bytes = body.toByteArray();
      body = new ByteArrayOutputStream(0);
      if (budgeted > 0) {
        forwarder.releaseArriving(address, budgeted);
        budgeted = 0;
      }
      if (bodyDeadline != null) {
        bodyDeadline.cancel(false);
      }
      return bytes;
    }

    void pace() {
      if (forwarded != null) {
        forwarded.setReading(context.channel().isWritable());
      }
    }

    @Override
    public void head(HttpResponse head) {
      begun = true;
      closes |= closeWanted != null;
      int status = head.status().code();
      boolean bodiless =
          status == HttpResponseStatus.NO_CONTENT.code()
              || status == HttpResponseStatus.NOT_MODIFIED.code();
      if (!bodiless
          && !HttpUtil.isContentLengthSet(head)
          && request.protocolVersion().isKeepAliveDefault()) {
        HttpUtil.setTransferEncodingChunked(head, true);
      }
      if (closes) {
        head.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
      }
      forwarder
          .crossOrigin()
          .headers(request.headers().get(HttpHeaderNames.ORIGIN))
          .forEach(head.headers()::set);
      log(status);
      var _ = context.write(head);
      if (!HttpUtil.isContentLengthSet(head)) {
        context.flush();
      }
    }

    @Override
    public void content(ByteBuf part, boolean last) {
      if (!last) {
        var _ = context.writeAndFlush(new DefaultHttpContent(part));
        pace();
        return;
      }
      relay = null;
      ChannelFuture written = context.writeAndFlush(new DefaultLastHttpContent(part));
      if (closes || closeWanted != null) {
        var _ =
            written.addListener(_ -> {
              var _ = context.close();
            });
      }
    }

    @Override
    public void failed(Problem error) {
      takeBody();
      if (begun) {
        reset();
        return;
      }
      ServerErrorLog.write(error, request.method().name(), path, id, traceparent());
      byte[] problem = HttpProblems.json(error, id, false);
      HttpResponse head =
          new DefaultHttpResponse(
              HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(error.code().status()));
      head.headers()
          .set(HttpHeaderNames.DATE, date.get())
          .set(HttpHeaderNames.CONTENT_TYPE, HttpProblems.MEDIA_TYPE)
          .setInt(HttpHeaderNames.CONTENT_LENGTH, problem.length);
      ResponseFactory.commonHeaders(id, head.headers()::set);
      ResponseFactory.problemHeaders(error, head.headers()::set);
      head(head);
      content(
          request.method().equals(HttpMethod.HEAD)
              ? Unpooled.EMPTY_BUFFER
              : Unpooled.wrappedBuffer(problem),
          true);
    }

    /** An orderly close could pass for the end of the body. */
    private void reset() {
      relay = null;
      ChannelHandlerContext first = context.pipeline().firstContext();
      if (first != null && context.channel().isActive()) {
        context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        var _ = first.close();
      }
    }

    private void log(int status) {
      long nanos = ticker.nanos() - startNanos;
      AccessLog.record(
          RecentRequests.Request.now(id, "", request.method().name(), path, status, nanos),
          request::uri,
          this::traceparent);
    }

    private @Nullable String traceparent() {
      return TraceContext.wellFormed(request.headers().get(TraceContext.HEADER));
    }
  }
}
