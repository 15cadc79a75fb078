package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A TCP proxy that delays or drops traffic. It also works on kernels without {@code netem}. */
public final class Relay implements AutoCloseable {
  private static final int CHUNK_BYTES = 1 << 14;
  private static final int CHUNKS_WAITING_MAX = 1_024;
  private static final int CONNECT_MILLIS_MAX = 1_000;
  private static final Chunk END = new Chunk(new byte[0], 0);

  private final ServerSocket server;
  private final InetSocketAddress to;
  private final Duration delay;
  private final int responsesCutPercent;
  private final AtomicLong responsesSeen = new AtomicLong();
  private final AtomicLong droppedResponses = new AtomicLong();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Bytes in transit. {@link #END} marks the end of the stream. */
  private static final class Chunk {
    private final byte[] bytes;
    private final long dueNanos;

    Chunk(byte[] bytes, long dueNanos) {
      this.bytes = bytes;
      this.dueNanos = dueNanos;
    }
  }

  private Relay(String host, InetSocketAddress to, Duration delay, int responsesCutPercent) {
    this.to = to;
    this.delay = delay;
    this.responsesCutPercent = responsesCutPercent;
    try {
      server = new ServerSocket(0, 128, InetAddress.getByName(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().name("relay-" + to).start(this::accept);
  }

  /**
   * Starts a proxy that delays both directions.
   *
   * @param host the address to listen on, at a free port
   */
  public static Relay delaying(String host, InetSocketAddress to, Duration delay) {
    return new Relay(host, to, delay, 0);
  }

  /**
   * Starts a proxy that drops a percentage of responses. It closes the client's connection after
   * seeing the first bytes of the response, so the request has already been executed.
   */
  public static Relay droppingResponses(String host, InetSocketAddress to, int of100) {
    return new Relay(host, to, Duration.ZERO, of100);
  }

  /** Where it listens. */
  public InetSocketAddress address() {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  /** Returns the number of dropped responses. */
  public long droppedResponses() {
    return droppedResponses.get();
  }

  private void accept() {
    while (!closed) {
      try {
        Socket caller = server.accept();
        open.add(caller);
        Thread.ofVirtual().start(() -> connect(caller));
      } catch (IOException e) {
        if (!closed) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  private void connect(Socket caller) {
    Socket callee = new Socket();
    open.add(callee);
    try {
      callee.connect(to, CONNECT_MILLIS_MAX);
      callee.setTcpNoDelay(true);
      caller.setTcpNoDelay(true);
    } catch (IOException e) {
      end(caller, callee);
      return;
    }
    pass(caller, callee, false);
    pass(callee, caller, true);
  }

  private void pass(Socket from, Socket into, boolean responses) {
    BlockingQueue<Chunk> waiting = new ArrayBlockingQueue<>(CHUNKS_WAITING_MAX);
    Thread.ofVirtual().start(() -> read(from, into, waiting, responses));
    Thread.ofVirtual().start(() -> write(into, from, waiting));
  }

  private void read(Socket from, Socket into, BlockingQueue<Chunk> waiting, boolean responses) {
    byte[] buffer = new byte[CHUNK_BYTES];
    try (InputStream in = from.getInputStream()) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        if (responses && responsesCutPercent > 0 && isCut()) {
          into.setSoLinger(true, 0); // The client notices immediately.
          break;
        }
        waiting.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delay.toNanos()));
      }
      waiting.put(END);
    } catch (IOException e) {
      end(from, into);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Drops responses at even intervals. Client timing already randomizes which ones are hit. */
  private boolean isCut() {
    long seen = responsesSeen.incrementAndGet();
    boolean cut = seen * responsesCutPercent / 100 > (seen - 1) * responsesCutPercent / 100;
    if (cut) {
      droppedResponses.incrementAndGet();
    }
    return cut;
  }

  private void write(Socket into, Socket from, BlockingQueue<Chunk> waiting) {
    try {
      OutputStream out = into.getOutputStream();
      for (Chunk next = waiting.take(); next != END; next = waiting.take()) {
        long now = System.nanoTime();
        while (now < next.dueNanos) {
          LockSupport.parkNanos(next.dueNanos - now);
          now = System.nanoTime();
        }
        out.write(next.bytes);
      }
    } catch (IOException e) {
      // The other side closed, so close this one too.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      end(into, from);
    }
  }

  private void end(Socket one, Socket other) {
    for (Socket socket : new Socket[] {one, other}) {
      open.remove(socket);
      try {
        socket.close();
      } catch (IOException e) {
        // It was closed before, by its peer.
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    open.forEach(socket -> end(socket, socket));
  }
}
