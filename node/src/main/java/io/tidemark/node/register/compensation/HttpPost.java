package io.tidemark.node.register.compensation;

import io.tidemark.clock.Ticker;
import io.tidemark.core.compensation.CallAddress;
import io.tidemark.node.support.outbound.RequestFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Makes each POST on its own connection. HTTP clients resolve the host name themselves, after any
 * check of its address; this class connects to exactly the address that was checked, and closes the
 * socket at the deadline. It follows no redirects.
 */
final class HttpPost {

  /** The timeout of a call, from the DNS lookup to the response's headers. */
  static final Duration TIME_MAX = Duration.ofSeconds(15);

  private static final String LATE = "no response within %d s".formatted(TIME_MAX.toSeconds());

  private static final int CONNECT_MILLIS_MAX = 5_000;

  /** How long to keep reading, so that the receiver can finish its response. */
  private static final int REST_MILLIS_MAX = 500;

  private static final int REST_BYTES_MAX = 64 << 10;

  /**
   * The relevant parts of a response.
   *
   * @param retryAfter the {@code Retry-After} header; empty if it is absent
   * @param date the {@code Date} header, likewise
   */
  record Response(int status, String retryAfter, String date) {

    Response(int status) {
      this(status, "", "");
    }
  }

  private final AddressGuard guard;
  private final Supplier<SSLSocketFactory> tls;
  private final ScheduledExecutorService scheduler;
  private final Ticker ticker;

  /**
   * Creates the client.
   *
   * @param tls supplies the trust configuration lazily, because many nodes never need it
   * @param scheduler aborts calls that time out
   * @param ticker monotonic clock
   */
  HttpPost(
      AddressGuard guard,
      Supplier<SSLSocketFactory> tls,
      ScheduledExecutorService scheduler,
      Ticker ticker) {
    this.guard = guard;
    this.tls = tls;
    this.scheduler = scheduler;
    this.ticker = ticker;
  }

  /**
   * Makes the call, and blocks. A DNS lookup can't be interrupted and may exceed {@link #TIME_MAX};
   * in that case no request is sent.
   *
   * @throws IOException if there was no response; the message says why
   */
  Response send(CallAddress to, Map<String, String> headers, String body) throws IOException {
    long deadline = ticker.nanos() + TIME_MAX.toNanos();
    try (Socket socket = connected(to, deadline)) {
      ScheduledFuture<?> end =
          scheduler.schedule(() -> close(socket), millisUntil(deadline), TimeUnit.MILLISECONDS);
      try (Socket connection = to.secure() ? secured(socket, to) : socket) {
        Response response = PostMessages.exchange(connection, to, headers, body);
        readRest(connection);
        return response;
      } catch (IOException e) {
        throw new IOException(end.isDone() ? LATE : RequestFailure.describe(e), e);
      } finally {
        end.cancel(false);
      }
    }
  }

  private Socket connected(CallAddress to, long deadline) throws IOException {
    IOException last = null;
    List<InetAddress> addresses = guard.addresses(to.host());
    for (InetAddress address : addresses.subList(0, Math.min(2, addresses.size()))) {
      int millis = (int) Math.min(CONNECT_MILLIS_MAX, millisUntil(deadline));
      // Otherwise the JVM's settings could route it through a proxy, which would resolve the name
      // again.
      Socket socket = new Socket(Proxy.NO_PROXY);
      try {
        socket.connect(new InetSocketAddress(address, to.port()), millis);
        return socket;
      } catch (IOException e) {
        close(socket);
        last = e;
      }
    }
    throw last == null ? new IOException("no address") : last;
  }

  /** Returns the remaining time, at least 1, or throws if the deadline has passed. */
  private long millisUntil(long deadline) throws IOException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadline - ticker.nanos());
    if (millis <= 0) {
      throw new IOException(LATE);
    }
    return millis;
  }

  /** Starts TLS, verifying the certificate against the host name rather than the address. */
  private Socket secured(Socket socket, CallAddress to) throws IOException {
    SSLSocket secured = (SSLSocket) tls.get().createSocket(socket, to.host(), to.port(), true);
    SSLParameters parameters = secured.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secured.setSSLParameters(parameters);
    secured.startHandshake();
    return secured;
  }

  private static void readRest(Socket socket) {
    try {
      socket.setSoTimeout(REST_MILLIS_MAX);
      byte[] _ = socket.getInputStream().readNBytes(REST_BYTES_MAX);
    } catch (IOException _) {
      // The status is known, and nothing else is needed.
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is no longer needed.
    }
  }
}
