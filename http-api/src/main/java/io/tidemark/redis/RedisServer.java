package io.tidemark.redis;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.tidemark.clock.Ticker;
import io.tidemark.http.capacity.ClientConnections;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.http.forward.Forwarder;
import io.tidemark.http.tls.RedisTls;
import io.tidemark.http.tls.ServedCertificate;
import io.tidemark.node.NodeServices;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.redis.keyspace.ForwardedKeyspace;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.MemberKeyspace;
import io.tidemark.redis.keyspace.VoterApi;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Serves the Redis protocol for a node. Call {@link #start} and {@link #stop} from one thread. */
public final class RedisServer {

  /** How long an incomplete command or unread responses may make no progress. */
  private static final int IDLE_SECONDS_MAX = 120;

  private static final long STOP_MILLIS_MAX = 500;

  private final Dependencies content;

  /** Null on a member. */
  private final @Nullable Forwarder forwarder;

  private final RequestIds requestIds;
  private final WaitingRequests waiting;
  private final ClientConnections clients;
  private final IncrementCommands increaseCommands;
  private final RedisKeyCommands keyCommands;
  private final ConnectionCommands connectionCommands;
  private final AtomicLong lastConnection = new AtomicLong();
  private final ChannelGroup connections =
      new DefaultChannelGroup("redis", GlobalEventExecutor.INSTANCE, true);
  private final EventLoopGroup eventLoops;
  private @Nullable Channel listener;

  /** Null without TLS. */
  private @Nullable RedisTls tls;

  /**
   * The server's dependencies.
   *
   * @param random generates the prefix of request ids
   * @param ticker measures the duration of commands
   * @param limits what the clients may hold
   */
  public record Dependencies(
      NodeServices node,
      MeterRegistry registry,
      RandomGenerator random,
      Ticker ticker,
      ClientLimits limits,
      TrustedProxies proxies) {}

  private RedisServer(Dependencies content) {
    this.content = content;
    this.clients = new ClientConnections(content.limits(), content.registry(), "redis");
    Gauge.builder("tidemark.redis.connections.max", content.limits()::connectionsMax)
        .description("The limit of connections to the Redis port")
        .register(content.registry());
    this.waiting =
        new WaitingRequests(
            content.node().load(),
            content.limits().blockingMax(),
            content.limits().longPollsMax(),
            0);
    waiting.bindTo(content.registry(), "redis", Kind.BLOCKING, Kind.FORWARDED);
    Forwarding voters = content.node().forwarding();
    this.forwarder =
        voters == null
            ? null
            : new Forwarder(
                content.node().self(),
                voters,
                CorsPolicy.NONE,
                content.node().admission(),
                waiting,
                content.proxies());
    this.requestIds = new RequestIds(content.random());
    CommandLog commandLog = new CommandLog(content.registry(), content.ticker(), connections::size);
    KeyAccess access = new KeyAccess(content.node(), waiting);
    this.increaseCommands = new IncrementCommands(access, commandLog);
    this.keyCommands = new RedisKeyCommands(access, commandLog);
    this.connectionCommands = new ConnectionCommands(content.node(), waiting, commandLog);
    this.eventLoops =
        new MultiThreadIoEventLoopGroup(
            Runtime.getRuntime().availableProcessors(),
            new DefaultThreadFactory("redis", true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /**
   * Starts the server.
   *
   * @param tls the server's certificate and key; null to serve without TLS
   * @throws IOException if the address can't be bound or the TLS files are unusable
   */
  public static RedisServer start(Dependencies content, HostPort address, @Nullable TlsFiles tls)
      throws IOException {
    RedisServer server = new RedisServer(content);
    boolean started = false;
    try {
      if (tls != null) {
        server.useTls(tls);
      }
      server.listen(address);
      started = true;
      return server;
    } finally {
      if (!started) {
        server.stop();
      }
    }
  }

  /** Stops listening and closes all connections. */
  public void stop() {
    Channel listening = listener;
    if (listening != null) {
      var _ = listening.close().awaitUninterruptibly(STOP_MILLIS_MAX);
    }
    if (tls != null) {
      tls.close();
    }
    waiting.interrupt();
    var _ = connections.close().awaitUninterruptibly(STOP_MILLIS_MAX);
    var _ =
        eventLoops
            .shutdownGracefully(0, STOP_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .awaitUninterruptibly(STOP_MILLIS_MAX);
  }

  private void useTls(TlsFiles files) throws IOException {
    try {
      tls = new RedisTls(new ServedCertificate("Redis", files));
    } catch (IllegalArgumentException e) {
      throw new IOException("can't serve Redis clients by TLS: " + e.getMessage(), e);
    }
  }

  private void listen(HostPort address) throws IOException {
    Class<? extends ServerChannel> type =
        Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    var bound =
        new ServerBootstrap()
            .group(eventLoops)
            .channel(type)
            .handler(clients.acceptLimit())
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(new PipelineInitializer())
            .bind(new InetSocketAddress(address.host(), address.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "can't serve Redis clients on %s: %s; stop what uses it, or choose another address with --redis"
              .formatted(address, bound.cause().getMessage()),
          bound.cause());
    }
    listener = bound.channel();
  }

  /** Builds the pipeline of each connection. */
  private final class PipelineInitializer extends ChannelInitializer<Channel> {

    @Override
    protected void initChannel(Channel channel) {
      clients.add(channel);
      connections.add(channel);
      if (tls != null) {
        tls.secure(channel);
      }
      channel
          .pipeline()
          .addLast(
              new IdleStateHandler(IDLE_SECONDS_MAX, 0, 0),
              new ConnectionHandler(
                  new Session(
                      content.node().admission(),
                      forwarder == null
                          ? new MemberKeyspace(content.node())
                          : new ForwardedKeyspace(new VoterApi(forwarder, channel)),
                      requestIds.series(),
                      content.proxies().client(channel.remoteAddress()),
                      lastConnection.incrementAndGet()),
                  increaseCommands,
                  keyCommands,
                  connectionCommands));
    }
  }
}
