package io.tidemark.node.member;

import io.tidemark.node.config.HostPort;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

/** Forwards TCP connections from one loopback port to another. */
public final class PortForward implements AutoCloseable {

  private final ServerSocket listener;
  private final CompletableFuture<Void> accepting;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final UnaryOperator<OutputStream> requestFilter;
  private final UnaryOperator<OutputStream> responseFilter;

  PortForward(HostPort from, HostPort to) throws IOException {
    this(from, to, UnaryOperator.identity(), UnaryOperator.identity());
  }

  public PortForward(
      HostPort from,
      HostPort to,
      UnaryOperator<OutputStream> requestFilter,
      UnaryOperator<OutputStream> responseFilter)
      throws IOException {
    this.requestFilter = requestFilter;
    this.responseFilter = responseFilter;
    TestPorts.awaitFree(from.port());
    listener = new ServerSocket(from.port(), 50, InetAddress.getByName(from.host()));
    accepting = CompletableFuture.runAsync(() -> accept(to), Thread::startVirtualThread);
  }

  private void accept(HostPort to) {
    while (!listener.isClosed()) {
      try {
        Socket caller = listener.accept();
        Thread.startVirtualThread(() -> forward(caller, to));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void forward(Socket caller, HostPort to) {
    sockets.add(caller);
    try (caller;
        Socket target = new Socket(to.host(), to.port())) {
      Thread.startVirtualThread(() -> copy(target, caller, responseFilter));
      copy(caller, target, requestFilter);
    } catch (IOException targetIsDown) {
      // The caller sees its connection close.
    }
  }

  private static void copy(Socket from, Socket to, UnaryOperator<OutputStream> filter) {
    try (from;
        to) {
      from.getInputStream().transferTo(filter.apply(to.getOutputStream()));
    } catch (IOException closed) {
      // Either side has gone; both sockets are closed now.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    accepting.join(); // The port is free only once the blocked accept has returned.
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
