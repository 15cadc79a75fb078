package io.tidemark.network;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Forwards TCP connections from one loopback port to another, and can alter or drop their bytes.
 */
public final class PortForward implements AutoCloseable {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ServerSocket listener;
  private final CompletableFuture<Void> accepting;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> dead = ConcurrentHashMap.newKeySet();
  private final Supplier<Filters> filters;
  private volatile boolean unplugged;

  /** What the bytes of one connection pass through. */
  public record Filters(
      UnaryOperator<OutputStream> requests, UnaryOperator<OutputStream> responses) {}

  public PortForward(int from, int to) {
    this(from, to, UnaryOperator.identity(), UnaryOperator.identity());
  }

  public PortForward(
      int from,
      int to,
      UnaryOperator<OutputStream> requests,
      UnaryOperator<OutputStream> responses) {
    this(from, to, () -> new Filters(requests, responses));
  }

  public PortForward(int from, int to, Supplier<Filters> filters) {
    this.filters = filters;
    // A process that another test is starting briefly holds a copy of a closed server's socket.
    listener =
        await()
            .ignoreException(BindException.class)
            .until(() -> new ServerSocket(from, 50, LOOPBACK), ServerSocket::isBound);
    accepting = CompletableFuture.runAsync(() -> accept(to), Thread::startVirtualThread);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Connections stay open and new ones are accepted, but none passes bytes or a close again. */
  public void unplug() {
    unplugged = true;
    dead.addAll(sockets);
  }

  /** New connections work, as if another machine had taken over the address. */
  public void plugIn() {
    unplugged = false;
  }

  private void accept(int to) {
    while (!listener.isClosed()) {
      try {
        Socket caller = listener.accept();
        sockets.add(caller);
        if (!unplugged) {
          Thread.startVirtualThread(() -> forward(caller, to));
        }
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void forward(Socket caller, int to) {
    Filters own = filters.get();
    try {
      Socket target = new Socket(LOOPBACK, to);
      sockets.add(target);
      Thread.startVirtualThread(() -> copy(target, caller, own.responses()));
      copy(caller, target, own.requests());
    } catch (IOException targetIsDown) {
      end(caller);
    }
  }

  private void copy(Socket from, Socket to, UnaryOperator<OutputStream> filter) {
    byte[] buffer = new byte[16 << 10];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = filter.apply(to.getOutputStream());
      for (int count = in.read(buffer);
          count >= 0 && !dead.contains(from);
          count = in.read(buffer)) {
        out.write(buffer, 0, count);
      }
    } catch (IOException closed) {
      // Either side has gone.
    } finally {
      if (!dead.contains(from)) {
        end(to);
        end(from);
      }
    }
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException broken) {
      // The connection is gone either way.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    accepting.join(); // The port is free only once the blocked accept has returned.
    sockets.forEach(PortForward::end);
  }
}
