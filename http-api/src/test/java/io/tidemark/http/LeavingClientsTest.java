package io.tidemark.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Clients that close their side of the connection before they have a response. */
final class LeavingClientsTest extends SharedServer {

  private static Socket send(String methodAndPath) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.server.port());
    socket.setSoTimeout(RunningServer.REQUEST_MILLIS_MAX);
    String head = methodAndPath + " HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n";
    socket.getOutputStream().write(head.getBytes(US_ASCII));
    return socket;
  }

  private static void awaitLongPolls(int count) {
    var polls =
        server.registry.get("tidemark.client.waiting.requests").tag("kind", "long_poll").gauge();
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX))
        .until(() -> polls.value() == count);
  }

  @Test
  void aClientThatHalfClosesGetsALargeBatch() throws IOException {
    try (Socket socket = send("POST /generate?format=nanoid&count=1000")) {
      socket.shutdownOutput();
      String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      assertTrue(response.startsWith("HTTP/1.1 200") && response.endsWith("\"]}"), response);
    }
  }

  @Test
  void aLongPollEndsWhenItsClientLeaves() throws IOException {
    try (var _ = send("GET /v1/events?after=latest&wait=60s")) {
      awaitLongPolls(1);
    }
    awaitLongPolls(0);
  }
}
