package io.tidemark.integration;

import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Another port of a server, from which it can vanish: nobody is told that a connection has ended,
 * and nothing passes any more.
 */
final class PulledCable implements AutoCloseable {

  private final ServerSocket port;
  private final int target;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> dead = ConcurrentHashMap.newKeySet();
  private volatile boolean pulled;

  /** Passes on to a port of this machine. */
  PulledCable(int target) throws IOException {
    this.target = target;
    this.port = new ServerSocket(FreePorts.row(1), 0, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return port.getLocalPort();
  }

  /** Connections stay open, and new ones are taken, but are dead for good. */
  void pull() {
    pulled = true;
    dead.addAll(sockets);
  }

  /** New connections work, as if another machine had taken over the address. */
  void plugIn() {
    pulled = false;
  }

  private void accept() {
    while (!port.isClosed()) {
      try {
        Socket client = port.accept();
        sockets.add(client);
        if (pulled) {
          dead.add(client);
        } else {
          Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
          sockets.add(server);
          Thread.ofVirtual().start(() -> pass(client, server));
          Thread.ofVirtual().start(() -> pass(server, client));
        }
      } catch (IOException e) {
        // Closed, or the server is down: the client sees it.
      }
    }
  }

  private void pass(Socket from, Socket to) {
    byte[] buffer = new byte[8 << 10];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      int length = in.read(buffer);
      while (length >= 0 && !dead.contains(from)) {
        out.write(buffer, 0, length);
        length = in.read(buffer);
      }
      if (!dead.contains(from)) {
        to.close();
      }
    } catch (IOException e) {
      // One side has closed it.
    }
  }

  @Override
  public void close() {
    try {
      port.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
