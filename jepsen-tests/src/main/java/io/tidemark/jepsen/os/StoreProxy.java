package io.tidemark.jepsen.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy in front of an object store, which can fail for each calling host separately. It
 * forwards the signed parts of a request unchanged, and serves one request per connection.
 */
public final class StoreProxy implements AutoCloseable {

  /** Longer than a cluster in {@code sync} lets its archive lag. */
  private static final Duration DELAY = Duration.ofMillis(1_200);

  private static final String CONFLICT = "<Error><Code>ConditionalRequestConflict</Code></Error>";
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");
  private static final Pattern EXPECT = Pattern.compile("(?i)\r\nexpect:");
  private static final Pattern HOP_HEADER = Pattern.compile("(?i)\r\n(connection|expect):.*");

  /** How the store fails. */
  public enum Failure {
    /** Connections are closed at once. */
    DOWN,
    /** Requests are swallowed, so the caller has to time out. */
    SILENT,
    /** Requests arrive late, even if the caller has given up. */
    SLOW,
    /** Every other put is executed, but gets no response. */
    LOST_RESPONSES,
    /** Every other put gets 409, which S3 sends if conditional puts overlap. */
    CONFLICTS
  }

  private record Trap(Predicate<String> request, Runnable action) {}

  private final ServerSocket server;
  private final InetSocketAddress store;
  private final Consumer<String> executed;
  private final Map<String, Failure> failures = new ConcurrentHashMap<>();
  private final Queue<Trap> traps = new ConcurrentLinkedQueue<>();
  private final AtomicLong puts = new AtomicLong();
  private final AtomicLong hits = new AtomicLong();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Starts a proxy.
   *
   * @param host the address to listen on, at a free port
   * @param executed gets the first line of each request that the store has answered with 200
   */
  public StoreProxy(String host, InetSocketAddress store, Consumer<String> executed)
      throws IOException {
    this.server = new ServerSocket(0, 128, InetAddress.getByName(host));
    this.store = store;
    this.executed = executed;
    threads.execute(this::accept);
  }

  public String url() {
    return "http://%s:%d"
        .formatted(server.getInetAddress().getHostAddress(), server.getLocalPort());
  }

  /** Fails the requests that come from an address. */
  public void fail(String host, Failure failure) {
    failures.put(host, failure);
  }

  public void heal() {
    failures.clear();
  }

  /** Returns how many requests a failure has affected. */
  public long hits() {
    return hits.get();
  }

  /**
   * Runs an action once: when the store has executed a request whose first line matches, and the
   * caller doesn't know that yet.
   */
  public void beforeResponse(Predicate<String> request, Runnable action) {
    traps.add(new Trap(request, action));
  }

  private void accept() {
    try {
      while (true) {
        Socket caller = server.accept();
        threads.execute(() -> serve(caller));
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void serve(Socket caller) {
    try (caller) {
      InputStream in = new BufferedInputStream(caller.getInputStream());
      OutputStream out = caller.getOutputStream();
      String head = readHead(in);
      if (EXPECT.matcher(head).find()) {
        out.write(("HTTP/1.1 100 Continue" + END_OF_HEAD).getBytes(ISO_8859_1));
      }
      Matcher length = LENGTH.matcher(head);
      byte[] body = new byte[length.find() ? Integer.parseInt(length.group(1)) : 0];
      new DataInputStream(in).readFully(body);
      switch (failureOf(caller, head)) {
        case null -> out.write(forward(head, body));
        case DOWN -> {}
        case SILENT -> in.transferTo(OutputStream.nullOutputStream());
        case SLOW -> {
          Thread.sleep(DELAY);
          out.write(forward(head, body));
        }
        case LOST_RESPONSES -> forward(head, body);
        case CONFLICTS -> {
          out.write(closing("HTTP/1.1 409 Conflict\r\nContent-Length: " + CONFLICT.length()));
          out.write(CONFLICT.getBytes(ISO_8859_1));
        }
      }
    } catch (IOException e) {
      // The caller gave up or was killed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable Failure failureOf(Socket caller, String head) {
    Failure failure = failures.get(caller.getInetAddress().getHostAddress());
    boolean hit =
        switch (failure) {
          case null -> false;
          case DOWN, SILENT, SLOW -> true;
          case LOST_RESPONSES, CONFLICTS ->
              head.startsWith("PUT") && puts.getAndIncrement() % 2 == 0;
        };
    if (!hit) {
      return null;
    }
    hits.incrementAndGet();
    return failure;
  }

  private byte[] forward(String head, byte[] body) throws IOException {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try (Socket socket = new Socket(store.getAddress(), store.getPort())) {
      socket.setTcpNoDelay(true);
      try {
        socket.getOutputStream().write(closing(head));
        socket.getOutputStream().write(body);
      } finally {
        socket.getInputStream().transferTo(received);
      }
    } catch (SocketException e) {
      // MinIO sends a 412 without reading the body, and then resets the connection.
    }
    byte[] response = received.toByteArray();
    if (readHead(new ByteArrayInputStream(response)).startsWith("HTTP/1.1 200")) {
      noteExecuted(head.lines().findFirst().orElseThrow());
    }
    return response;
  }

  private void noteExecuted(String request) {
    executed.accept(request);
    for (Trap trap : List.copyOf(traps)) {
      if (trap.request().test(request) && traps.remove(trap)) {
        trap.action().run();
      }
    }
  }

  /** Encodes the head of a message after which the connection closes. */
  private static byte[] closing(String head) {
    return (HOP_HEADER.matcher(head).replaceAll("") + "\r\nConnection: close" + END_OF_HEAD)
        .getBytes(ISO_8859_1);
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf(END_OF_HEAD, head.length() - END_OF_HEAD.length()) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString().strip();
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      threads.shutdownNow();
    }
  }
}
