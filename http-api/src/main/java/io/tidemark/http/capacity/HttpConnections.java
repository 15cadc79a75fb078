package io.tidemark.http.capacity;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;

/** Puts the HTTP port under the limits of {@link ClientConnections}. */
public final class HttpConnections implements NettyServerCustomizer {
  private final ClientConnections connections;

  /** Creates the instance for one server, and registers its metrics. */
  public HttpConnections(ClientLimits limits, MeterRegistry registry) {
    connections = new ClientConnections(limits, registry, "http");
    Gauge.builder("tidemark.http.connections", connections::count)
        .description("Open connections to the HTTP port")
        .register(registry);
    Gauge.builder("tidemark.http.connections.max", limits::connectionsMax)
        .description("The limit of connections to the HTTP port")
        .register(registry);
  }

  @Override
  public NettyServerCustomizer specializeForChannel(Channel channel, ChannelRole role) {
    if (role == ChannelRole.LISTENER) {
      channel.pipeline().addFirst(connections.acceptLimit());
    } else if (role == ChannelRole.CONNECTION) {
      connections.add(channel);
    }
    return this;
  }
}
