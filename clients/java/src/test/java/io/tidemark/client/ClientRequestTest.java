package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientRequestTest {

  @ParameterizedTest
  @CsvSource({
    "/v1/generate, /v1/generate",
    "/v1/transactions?x=1, /v1/transactions",
    "/v1/transactions/order-1/commit, /v1/transactions/{id}/commit",
    "/v1/leases/cron?holder=a, /v1/leases/{name}",
    "/v1/namespaces/refs/refs/a%2Fb/cancel, /v1/namespaces/{name}/refs/{ref}/cancel",
    "/v1/namespaces/chat/series/read, /v1/namespaces/{name}/series/read"
  })
  void anOperationHasNothingThatTheCallerChose(String path, String route) {
    assertEquals("GET " + route, ClientRequest.get(path).operation());
  }
}
