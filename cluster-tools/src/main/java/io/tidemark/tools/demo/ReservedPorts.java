package io.tidemark.tools.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Free loopback ports for a node, which must know its addresses before it listens, and binds its
 * Raft port twice.
 *
 * <p>Each port is held by a socket that is bound with SO_REUSEADDR, and doesn't listen. Linux then
 * gives the port to no process that asks for a free one, but lets a server bind it by its number.
 * Other systems don't, so there the port is released at once. macOS hands out ports in sequence.
 */
final class ReservedPorts implements AutoCloseable {
  private final List<SocketChannel> holders = new ArrayList<>();

  /** Returns the given port, or a free one instead of 0. */
  int resolve(int port) throws IOException {
    if (port != 0) {
      return port;
    }
    SocketChannel holder = SocketChannel.open();
    holders.add(holder);
    holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    holder.bind(new InetSocketAddress(InetAddress.ofLiteral(DemoNode.HOST), 0));
    int free = holder.socket().getLocalPort();
    if (DemoPorts.fault(free).isPresent()) {
      holder.close();
    }
    return free;
  }

  @Override
  public void close() throws IOException {
    for (SocketChannel holder : holders) {
      holder.close();
    }
  }
}
