package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.request.ProblemException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ForwardedClientTest {
  private final ForwardingKey key = ForwardingKey.generate();
  private final InetAddress client = InetAddress.ofLiteral("2001:db8::7");

  private HttpRequest signed() {
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/keys");
    request.headers().set("Authorization", "Bearer one").set(ForwardedClient.HEADER, "10.0.0.1 00");
    ForwardedClient.sign(request, client, key);
    return request;
  }

  @Test
  void theVoterLearnsTheAddressThatTheIssuerSaw() {
    assertEquals(client, ForwardedClient.verify(signed(), () -> key));
  }

  @Test
  void theHeaderIsBoundToTheRequestLineAndTheCredentials() {
    String signature = signed().headers().get(ForwardedClient.HEADER).split(" ", -1)[1];
    List<Consumer<HttpRequest>> changes =
        List.of(
            r -> r.setUri("/v1/tenants"),
            r -> r.setMethod(HttpMethod.POST),
            r -> r.headers().set("Authorization", "Bearer two"),
            r -> r.headers().set("X-API-Key", "two"),
            r -> r.headers().set(ForwardedClient.HEADER, "10.0.0.1 " + signature),
            r -> r.headers().set(ForwardedClient.HEADER, "10.0.0.1"));
    for (Consumer<HttpRequest> change : changes) {
      HttpRequest request = signed();
      change.accept(request);
      assertThrows(ProblemException.class, () -> ForwardedClient.verify(request, () -> key));
    }
  }

  @Test
  void aStartingOrRestartedVoterRefusesTheRequest() {
    assertThrows(ProblemException.class, () -> ForwardedClient.verify(signed(), () -> null));
    assertThrows(
        ProblemException.class, () -> ForwardedClient.verify(signed(), ForwardingKey::generate));
  }
}
