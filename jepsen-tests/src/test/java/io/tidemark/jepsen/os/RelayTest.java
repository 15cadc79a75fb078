package io.tidemark.jepsen.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The relay between clients and an echo server. */
@Timeout(30)
final class RelayTest {
  private static final String HOST = "127.0.0.1";

  private final AtomicInteger received = new AtomicInteger();
  private ServerSocket server = new ServerSocket();

  RelayTest() throws IOException {}

  @BeforeEach
  void serve() throws IOException {
    server = new ServerSocket(0, 8, InetAddress.getByName(HOST));
    Thread.ofVirtual().start(this::echo);
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  private void echo() {
    while (!server.isClosed()) {
      try (Socket caller = server.accept()) {
        for (int next = caller.getInputStream().read(); next >= 0; ) {
          received.incrementAndGet();
          caller.getOutputStream().write(next);
          next = caller.getInputStream().read();
        }
      } catch (SocketException e) {
        // The client disconnected, or the test is over.
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
    }
  }

  private InetSocketAddress address() {
    return new InetSocketAddress(HOST, server.getLocalPort());
  }

  private static int send(Relay relay) throws IOException {
    try (Socket socket = new Socket(HOST, relay.address().getPort())) {
      socket.getOutputStream().write('x');
      return socket.getInputStream().read();
    }
  }

  @Test
  void bothDirectionsAreDelayedAsConfigured() throws IOException {
    try (Relay relay = Relay.delaying(HOST, address(), Duration.ofMillis(40))) {
      long before = System.nanoTime();
      assertEquals('x', send(relay));
      assertTrue(System.nanoTime() - before >= Duration.ofMillis(80).toNanos());
    }
  }

  @Test
  void aRequestTakesEffectEvenIfItsResponseIsCutOff() throws IOException {
    try (Relay relay = Relay.droppingResponses(HOST, address(), 100)) {
      assertThrows(SocketException.class, () -> send(relay));
      assertEquals(1, received.get());
      assertEquals(1, relay.droppedResponses());
    }
  }

  @Test
  void halfOfTheResponsesAreCutOffWhenSoConfigured() throws IOException {
    try (Relay relay = Relay.droppingResponses(HOST, address(), 50)) {
      assertEquals('x', send(relay));
      assertThrows(SocketException.class, () -> send(relay));
      assertEquals('x', send(relay));
    }
  }
}
