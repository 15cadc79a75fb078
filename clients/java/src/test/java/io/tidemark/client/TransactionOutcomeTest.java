package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.FakeCluster.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a caller learns about its commit, behind a load balancer with scripted responses. */
final class TransactionOutcomeTest {

  private final Queue<Response> script = new ConcurrentLinkedQueue<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final List<String> voidHeaders = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final TidemarkClient client;

  TransactionOutcomeTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/v1", this::respond);
    server.start();
    client = TidemarkClient.of("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @AfterEach
  void close() {
    client.close();
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      voidHeaders.add(Objects.toString(exchange.getRequestHeaders().getFirst("Tidemark-Void"), ""));
      Response next = script.remove();
      byte[] body = next.body().replace('\'', '"').getBytes(UTF_8);
      exchange.sendResponseHeaders(next.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static Response transaction(String attemptField) {
    return new Response(200, "{'id':'a',%s'state':'open','reserved':[]}".formatted(attemptField));
  }

  private Transaction reserve() {
    return client.reserve(TransactionRequest.named("a").numbers("invoices", 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "503 | {'code':'no_quorum','outcome':'unknown'}   | true",
        "500 | {'code':'internal_error','outcome':'unknown'} | true",
        "502 | <html>Bad Gateway</html>                   | true",
        "504 | {'code':'gateway_timeout'}                 | true",
        "500 | {'code':'InternalError'}                   | true",
        "503 | {'code':'ServiceUnavailable'}              | true",
        "504 | {'code':504}                               | true",
        "503 | upstream reset before headers              | true",
        "524 | a timeout occurred                         | true",
        "503 | {'code':'draining','outcome':'refused'}    | false",
      })
  void aRefusedRetryIsDefiniteOnlyIfTheFirstResponseWas(int status, String body, boolean unknown) {
    script.add(new Response(status, body));
    script.add(new Response(401, "{'code':'credentials_invalid','outcome':'refused'}"));

    TidemarkException failure = assertThrows(TidemarkException.class, () -> client.commit("a"));

    assertEquals(401, failure.status());
    assertEquals(unknown, failure.isOutcomeUnknown());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"'attempt':'17', | {\"attempt\":\"17\"}", "`` | {}"})
  void theAttemptIsSentIfTheNodeReportedOne(String attemptField, String expected) {
    for (int i = 0; i < 4; i++) {
      script.add(transaction(attemptField));
    }
    Transaction opened = reserve();
    client.commit(opened);
    client.voidTransaction(opened, "");
    client.commit(opened.id());

    assertEquals(List.of(expected, expected, "{}"), bodies.subList(1, 4));
  }

  @Test
  void aNodeThatIsNotUpgradedYetIsSkippedWithoutDroppingTheAttempt() {
    script.add(
        new Response(
            422, "{'code':'request_invalid','detail':'attempt is not a field of this request'}"));
    script.add(transaction("'attempt':'17',"));

    assertEquals("17", client.commit("a", "17").attempt());
    assertEquals(List.of("{\"attempt\":\"17\"}", "{\"attempt\":\"17\"}"), bodies);
  }

  @Test
  void theBodyIsSkippedIfTheTransactionHasEnded() {
    script.add(new Response(200, "{'id':'a','state':'committed'}"));
    script.add(new Response(200, "{'id':'a','state':'voided'}"));
    TransactionRequest order = TransactionRequest.named("a");
    TransactionBody<RuntimeException> body = opened -> fail("the body ran");

    assertEquals(Transaction.State.COMMITTED, client.inTransaction(order, body).state());
    TidemarkException ended =
        assertThrows(TidemarkException.class, () -> client.inTransaction(order, body));
    assertEquals("transaction_ended", ended.code());
    assertEquals(TidemarkException.Kind.REFUSED, ended.kind());
  }

  @Test
  void onlyTheVoidOfABlockSparesASharedAttempt() {
    script.addAll(Collections.nCopies(3, transaction("'attempt':'17',")));
    TransactionRequest order = TransactionRequest.named("a");
    TransactionBody<IOException> body =
        opened -> {
          throw new IOException("declined");
        };

    assertThrows(IOException.class, () -> client.inTransaction(order, body));
    client.voidTransaction("a", "");

    assertEquals(List.of("", "unless-shared", ""), voidHeaders);
  }

  @Test
  void aFailedVoidIsAttachedToTheExceptionOfTheBody() {
    script.add(transaction("'attempt':'17',"));
    script.add(new Response(409, "{'code':'transaction_ended'}"));
    TransactionRequest order = TransactionRequest.named("a");
    TransactionBody<IOException> body =
        opened -> {
          throw new IOException("declined");
        };

    IOException failure = assertThrows(IOException.class, () -> client.inTransaction(order, body));

    assertEquals("transaction_ended", ((TidemarkException) failure.getSuppressed()[0]).code());
  }
}
