package io.tidemark.node.support.outbound;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy on loopback that requires a login. It connects every tunnel to one port on loopback, and
 * refuses hosts whose name contains "blocked".
 */
public final class TunnelProxy implements AutoCloseable {
  private static final String LOGIN =
      "Basic " + Base64.getEncoder().encodeToString("user:p@ss".getBytes(US_ASCII));

  /** The host and port of each tunnel that was opened. */
  public final List<String> tunnels = new CopyOnWriteArrayList<>();

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
  private final int targetPort;

  public TunnelProxy(int targetPort) throws IOException {
    this.targetPort = targetPort;
    inBackground(() -> {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        inBackground(() -> serve(client));
      }
    });
  }

  /** Returns the URL with the login. */
  public String url() {
    return "http://user:p%40ss@127.0.0.1:" + listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private void serve(Socket client) throws IOException {
    try (client) {
      String head = head(client.getInputStream());
      while (!head.contains(LOGIN)) {
        respond(
            client, "407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"\r\nContent-Length: 0");
        head = head(client.getInputStream());
      }
      String target = head.split(" ", -1)[1];
      if (target.contains("blocked")) {
        respond(client, "403 Forbidden\r\nContent-Length: 0");
        return;
      }
      tunnels.add(target);
      try (Socket server = new Socket(listener.getInetAddress(), targetPort)) {
        respond(client, "200 OK");
        inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
        client.getInputStream().transferTo(server.getOutputStream());
      }
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void respond(Socket client, String head) throws IOException {
    client.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(US_ASCII));
  }

  private interface SocketWork {
    void run() throws IOException;
  }

  private static void inBackground(SocketWork work) {
    Thread.startVirtualThread(() -> {
      try {
        work.run();
      } catch (IOException _) {
        // One side has closed its socket.
      }
    });
  }
}
