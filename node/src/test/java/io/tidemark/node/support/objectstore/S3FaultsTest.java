package io.tidemark.node.support.objectstore;

import static io.tidemark.node.support.objectstore.ObjectStoreConformance.FIRST;
import static io.tidemark.node.support.objectstore.ObjectStoreConformance.KEY;
import static io.tidemark.node.support.objectstore.ObjectStoreConformance.PART_BYTES;
import static io.tidemark.node.support.objectstore.ObjectStoreConformance.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The S3 store against a server with scripted responses. */
@Tag("slow")
final class S3FaultsTest {
  private record Request(String method, Headers headers, int clientPort) {}

  private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private ObjectStore store;

  @BeforeEach
  void start() throws IOException {
    LocalMinio.useStaticCredentials();
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/bucket", this::handle);
    server.start();
    String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
    store = ArchiveLocation.parse("s3://bucket", endpoint, null).open();
  }

  @AfterEach
  void stop() {
    store.close();
    server.stop(0);
  }

  @Test
  void smallPutsTakeOneRoundTripOnOneConnection() throws IOException {
    respond(200, "");
    respond(200, "");
    assertTrue(store.putIfAbsent("segments/0", FIRST));
    assertTrue(store.putIfAbsent(KEY, FIRST));
    assertEquals(requests.getFirst().clientPort(), requests.getLast().clientPort());
    assertNull(lastHeader("Expect"));
  }

  @Test
  void aConnectionIsNotReusedAfterAFailedCondition() throws IOException {
    refuse(412, "PreconditionFailed");
    respond(200, "\1\2\3");
    assertFalse(store.putIfAbsent(KEY, FIRST));
    assertArrayEquals(FIRST, store.get(KEY).orElseThrow());
    assertNotEquals(requests.getFirst().clientPort(), requests.getLast().clientPort());
  }

  @Test
  void aPutHasAPlainBodyWithAChecksum() throws IOException {
    respond(200, "");
    store.putIfAbsent(KEY, FIRST);
    assertEquals("Uonfc331cyb83SJZevsfrA==", lastHeader("Content-MD5"));
    assertEquals("3", lastHeader("Content-Length"));
    assertNull(lastHeader("x-amz-sdk-checksum-algorithm"));
  }

  @Test
  void aConflictIsRetriedAndNeverMeansThatTheKeyIsTaken() {
    for (int i = 0; i < 3; i++) {
      refuse(409, "ConditionalRequestConflict");
    }
    assertFails("409 ConditionalRequestConflict", () -> store.putIfAbsent(KEY, FIRST));
    assertEquals(3, requests.size());
  }

  @Test
  void aPutWhoseResponseIsLostIsRepeatedWithItsCondition() throws IOException {
    script.add(HttpExchange::close);
    refuse(412, "PreconditionFailed");
    assertFalse(store.putIfAbsent(KEY, FIRST));
    assertEquals("*", lastHeader("If-None-Match"));
  }

  @Test
  @Timeout(25)
  void aPutWithoutAResponseTimesOutAndIsRepeated() throws IOException {
    script.add(_ -> {});
    respond(200, "");
    assertTrue(store.putIfAbsent(KEY, FIRST));
    assertFalse(Thread.interrupted());
  }

  @Test
  void onlyNoSuchKeyMeansThatAnObjectIsAbsent() {
    refuse(403, "AccessDenied");
    assertFails("s3://bucket/segments/1: the server responded with 403", () -> store.get(KEY));
    respond(404, "<html>no such route</html>");
    assertFails("404", () -> store.get(KEY));
  }

  @Test
  void aWebPageIsNotAnEmptyListing() {
    respond(200, "<html></html>");
    assertFails("check the endpoint", () -> store.list("segments/", "", 1));
  }

  @Test
  void aBrokenDownloadResumes() throws IOException {
    breakOffAfterOneByte();
    script.add(HttpHandlers.of(206, Headers.of("Content-Range", "bytes 1-2/3"), "\2\3"));
    assertArrayEquals(FIRST, store.get(KEY).orElseThrow());
    assertEquals("bytes=1-", lastHeader("Range"));
    assertEquals("tag", lastHeader("If-Match"));
  }

  @Test
  void aBrokenDownloadFailsIfTheServerIgnoresTheRange() {
    breakOffAfterOneByte();
    respond(200, "\1\2\3");
    assertFails("can't read", () -> store.get(KEY));
  }

  @Test
  void aFailedUploadIsAborted() {
    respond(
        200,
        "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    refuse(403, "AccessDenied");
    respond(204, "");
    assertFails(
        "AccessDenied",
        () -> store.upload(KEY, PART_BYTES + 1, out -> out.write(new byte[PART_BYTES + 1])));
    assertEquals(List.of("POST", "PUT", "DELETE"), requests.stream().map(Request::method).toList());
  }

  @Test
  void theFirstPartOfALargeObjectIsLargeEnoughForAll() {
    respond(
        200,
        "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    refuse(403, "AccessDenied");
    respond(204, "");
    assertFails(
        "AccessDenied",
        () -> store.upload(KEY, 60_000_000_000L, out -> out.write(new byte[6_000_001])));
    assertEquals("6000000", requests.get(1).headers().getFirst("Content-Length"));
  }

  @Test
  void aListingThatIsUnsortedOrStartsTooEarlyIsRefused() {
    String object = "<Contents><Key>segments/%d</Key><Size>1</Size></Contents>";
    String listing = "<ListBucketResult><IsTruncated>false</IsTruncated>%s</ListBucketResult>";
    respond(200, listing.formatted(object.formatted(2) + object.formatted(1)));
    assertFails("key order", () -> store.list("segments/", "", 5));
    respond(200, listing.formatted(object.formatted(1)));
    assertFails("key order", () -> store.list("segments/", "segments/2", 5));
  }

  private void handle(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    requests.add(
        new Request(
            exchange.getRequestMethod(),
            exchange.getRequestHeaders(),
            exchange.getRemoteAddress().getPort()));
    script.remove().handle(exchange);
  }

  private void respond(int status, String body) {
    script.add(HttpHandlers.of(status, Headers.of(), body));
  }

  private void refuse(int status, String code) {
    respond(status, "<Error><Code>%s</Code></Error>".formatted(code));
  }

  private void breakOffAfterOneByte() {
    script.add(exchange -> {
      exchange.getResponseHeaders().add("ETag", "tag");
      exchange.sendResponseHeaders(200, FIRST.length);
      exchange.getResponseBody().write(FIRST[0]);
      exchange.getResponseBody().flush();
      throw new IOException("closes the connection");
    });
  }

  private String lastHeader(String name) {
    return requests.getLast().headers().getFirst(name);
  }
}
