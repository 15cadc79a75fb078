package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests cleartext HTTP/2 on the HTTP/1.1 port. The client's first request triggers the upgrade. */
final class Http2Test extends SharedServer {

  private static final int CALLS = 100;

  @AutoClose
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();

  private int port = server.server.port();

  private HttpRequest request(String method, String path, String body, String accept) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX))
        .header("Accept", accept)
        .method(method, BodyPublishers.ofString(body))
        .build();
  }

  private String successfulBody(String method, String path, String body, String accept)
      throws Exception {
    return successfulBody(
        client.send(request(method, path, body, accept), BodyHandlers.ofString()));
  }

  private static String successfulBody(HttpResponse<String> response) {
    assertEquals(HttpClient.Version.HTTP_2, response.version());
    assertEquals(200, response.statusCode(), response.body());
    return response.body();
  }

  @Test
  void idsAreIssuedFromTheFirstRequestOn() throws Exception {
    for (int i = 0; i < 3; i++) {
      String id = successfulBody("POST", "/generate", "{}", "*/*");
      assertTrue(id.startsWith("{\"id\":\""), id);
    }
    String ids = successfulBody("POST", "/generate", "{\"count\":10000}", "text/plain");
    assertEquals(10_000, ids.lines().distinct().count());
  }

  @Test
  void otherRoutesAreServedToo() throws Exception {
    assertTrue(successfulBody("GET", "/version", "", "*/*").contains("1.2.3"));
    assertTrue(successfulBody("GET", "/v1/cluster", "", "*/*").contains("members"));
  }

  @Test
  void concurrentRequestsShareOneConnection() throws Exception {
    successfulBody("GET", "/version", "", "*/*");
    List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      responses.add(
          client.sendAsync(
              request("POST", "/generate", "{\"count\":2}", "text/plain"),
              BodyHandlers.ofString()));
    }
    Set<String> ids = new HashSet<>();
    for (CompletableFuture<HttpResponse<String>> response : responses) {
      successfulBody(response.get()).lines().forEach(ids::add);
    }
    assertEquals(2 * CALLS, ids.size());
  }

  @Test
  void theFirstRequestMayBeAsLargeAsAnyOther() throws Exception {
    assertTrue(
        successfulBody("POST", "/generate", " ".repeat(500_000) + "{}", "*/*").startsWith("{"));
  }

  @Test
  void errorResponsesAreServedToo() throws Exception {
    successfulBody("GET", "/version", "", "*/*");
    for (String body : List.of("{", " ".repeat(2_000_000) + "{}")) {
      HttpResponse<String> refused =
          client.send(request("POST", "/generate", body, "*/*"), BodyHandlers.ofString());
      assertEquals(body.length() > 1 ? 413 : 400, refused.statusCode());
      assertTrue(refused.body().contains("\"code\""), refused.body());
    }
    successfulBody("POST", "/generate", "{}", "*/*");
  }

  @Test
  void aHeadResponseHasNoBody() throws Exception {
    successfulBody("GET", "/version", "", "*/*");
    assertEquals(405, head("/generate"));
    assertEquals(404, head("/nope"));
    assertEquals(405, head("/v1/cluster/snapshot"));
    assertEquals(200, head("/version"));
    successfulBody("POST", "/generate", "{}", "*/*");
  }

  private int head(String path) throws Exception {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX))
                .HEAD()
                .build(),
            BodyHandlers.ofString());
    assertEquals(HttpClient.Version.HTTP_2, response.version());
    assertEquals("", response.body());
    return response.statusCode();
  }

  @Test
  void aClientMayConnectWithPriorKnowledge() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.server.port())) {
      socket.setSoTimeout(RunningServer.REQUEST_MILLIS_MAX);
      ByteArrayOutputStream request = new ByteArrayOutputStream();
      request.writeBytes(ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
      request.writeBytes(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}); // An empty SETTINGS frame.
      // HEADERS with END_STREAM on stream 1: POST http, :path /generate, :authority a
      request.writeBytes(new byte[] {0, 0, 16, 1, 5, 0, 0, 0, 1, (byte) 0x83, (byte) 0x86, 4, 9});
      request.writeBytes(ascii("/generate"));
      request.writeBytes(new byte[] {1, 1, 'a'});
      socket.getOutputStream().write(request.toByteArray());
      StringBuilder response = new StringBuilder();
      while (response.indexOf("\"}") < 0) {
        int next = socket.getInputStream().read();
        assertTrue(next >= 0, () -> "the connection ended after " + response);
        response.append((char) next);
      }
      assertTrue(response.indexOf("{\"id\":\"") > 0, response.toString());
    }
  }

  @Test
  void anIdleConnectionDoesNotDelayShutdown() throws Exception {
    try (RunningServer own = new RunningServer()) {
      port = own.server.port();
      successfulBody("GET", "/version", "", "*/*");
      long start = System.nanoTime();
      own.server.stop(TimeUnit.MINUTES.toMillis(5));
      // The client would keep the connection open for 30 s.
      assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(15));
    }
  }

  @Test
  void anInFlightRequestCompletesBeforeShutdown() throws Exception {
    try (RunningServer own = new RunningServer()) {
      port = own.server.port();
      successfulBody("GET", "/version", "", "*/*");
      CountDownLatch running = new CountDownLatch(1);
      CountDownLatch release = new CountDownLatch(1);
      own.node.waiting =
          () -> {
            running.countDown();
            await(release);
          };
      CompletableFuture<HttpResponse<String>> response =
          client.sendAsync(request("POST", "/generate", "{}", "*/*"), BodyHandlers.ofString());
      await(running);
      Thread stop = Thread.ofVirtual().start(() -> own.server.stop(RunningServer.DRAIN_MILLIS_MAX));
      assertFalse(stop.join(Duration.ofMillis(200)), "it waits for the request");
      release.countDown();
      successfulBody(response.get());
      assertTrue(stop.join(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX)));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(RunningServer.REQUEST_MILLIS_MAX, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }
}
