package io.tidemark.http.generate;

import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.tidemark.clock.Ticker;
import io.tidemark.http.capacity.ClientConnection;
import io.tidemark.http.capacity.HttpAccounting;
import io.tidemark.http.capacity.PipelineDepthLimit;
import io.tidemark.http.edge.MalformedBodyHandler;
import io.tidemark.http.edge.MalformedHeadHandler;
import io.tidemark.http.forward.ForwardHandler;
import io.tidemark.http.forward.Forwarder;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Installs a {@link GenerateHandler} before Micronaut's handler on every HTTP/1 connection and
 * every HTTP/2 stream. With HTTP/1 it sits between {@link MalformedHeadHandler} and {@link
 * MalformedBodyHandler}, and {@link WriteCoalescer} and {@link RepeatedRequests} sit between the
 * socket and the codec.
 */
public final class GenerateRoute implements NettyServerCustomizer {

  private static final String HANDLER = "generate";
  private static final String ACCOUNTING = "accounting";
  private static final String DEPTH = "pipeline-depth";
  private static final String FORWARDING = "forwarding";
  private static final String BROKEN_HEADS = "broken-heads";
  private static final String BROKEN_BODIES = "broken-bodies";
  private static final String GATHERING = "gathered-writes";
  private static final String REPEATED = "repeated-requests";

  private final GenerateService service;
  private final DateHeader dates;
  private final Ticker ticker;
  private final @Nullable Channel channel;
  private final DecodedRequests decoded = new DecodedRequests();
  private final GenerateHandler handler;

  /**
   * Creates the instance for one server.
   *
   * @param wall the clock for the {@code Date} header
   * @param ticker the clock for durations in the access log
   */
  public GenerateRoute(GenerateService service, InstantSource wall, Ticker ticker) {
    this(service, new DateHeader(wall), ticker, null);
  }

  private GenerateRoute(
      GenerateService service, DateHeader dates, Ticker ticker, @Nullable Channel channel) {
    this.service = service;
    this.dates = dates;
    this.ticker = ticker;
    this.channel = channel;
    this.handler = new GenerateHandler(service, new ResponseQueue(dates, ticker), decoded, ticker);
  }

  @Override
  public NettyServerCustomizer specializeForChannel(Channel specialized, ChannelRole role) {
    return switch (role) {
      case CONNECTION, REQUEST_STREAM -> new GenerateRoute(service, dates, ticker, specialized);
      case LISTENER, PUSH_PROMISE_STREAM -> this;
    };
  }

  /**
   * Installs {@link RepeatedRequests} before the first read, so that it sees the start of every
   * request. If a cleartext connection turns out to use HTTP/2, the handler removes itself.
   */
  @Override
  public void onInitialPipelineBuilt() {
    if (channel == null || channel.pipeline().get(Http2ConnectionHandler.class) != null) {
      return;
    }
    ResponseEncoder encoder = new ResponseEncoder(service.requestIds(), dates);
    channel
        .pipeline()
        .addAfter(
            ChannelPipelineCustomizer.HANDLER_IDLE_STATE,
            REPEATED,
            new RepeatedRequests(handler, decoded, service, encoder));
    ClientConnection connection = ClientConnection.of(channel);
    if (connection != null) {
      channel.pipeline().addAfter(REPEATED, DEPTH, new PipelineDepthLimit(connection));
    }
  }

  @Override
  public void onStreamPipelineBuilt() {
    if (channel == null) {
      return;
    }
    ChannelPipeline pipeline = channel.pipeline();
    pipeline.addBefore(ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND, HANDLER, handler);
    if (pipeline.get(HttpServerCodec.class) != null) {
      pipeline.addBefore(HANDLER, BROKEN_HEADS, new MalformedHeadHandler());
      pipeline.addAfter(HANDLER, BROKEN_BODIES, new MalformedBodyHandler());
    }
    ClientConnection connection = ClientConnection.of(channel);
    if (connection != null) {
      pipeline.addBefore(
          HANDLER,
          ACCOUNTING,
          new HttpAccounting(connection, channel instanceof Http2StreamChannel));
    }
    Forwarder forwarder = service.forwarder();
    if (forwarder != null) {
      pipeline.addAfter(
          HANDLER,
          FORWARDING,
          new ForwardHandler(forwarder, service.requestIds(), dates::now, ticker));
    }
    // HTTP/2 connections already coalesce their streams' writes. Responses that bypass the codec
    // must also pass through this handler, or they would overtake buffered ones.
    if (pipeline.get(REPEATED) != null) {
      pipeline.addBefore(REPEATED, GATHERING, new WriteCoalescer());
    }
  }
}
