package io.tidemark.node.support.objectstore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.outbound.PrivateServer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * S3, STS and SSO on one HTTPS port. Buckets are empty. An access key names the service that issued
 * it, and a role whose name contains "refused" is refused.
 */
final class FakeAws implements AutoCloseable {
  private static final String STS_REFUSAL =
      "<ErrorResponse><Error><Code>AccessDenied</Code><Message>not"
          + " yours</Message></Error></ErrorResponse>";

  /** The target, the credentials and the body of each request. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  private final PrivateServer server;

  FakeAws(TlsFiles certificate) throws IOException, GeneralSecurityException {
    server = new PrivateServer(certificate, this::handle);
  }

  int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String request =
        String.join(
            " ",
            exchange.getRequestURI().toString(),
            exchange.getRequestHeaders().getFirst("Authorization"),
            exchange.getRequestHeaders().getFirst("x-amz-sso_bearer_token"),
            new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    requests.add(request);
    boolean refused = request.contains("refused");
    byte[] body = (refused ? STS_REFUSAL : responseTo(request)).getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(refused ? 403 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String responseTo(String request) {
    Instant expiry = Instant.now().plusSeconds(3_600);
    if (request.contains("Action=")) {
      return """
      <%1$sResponse><%1$sResult><Credentials><AccessKeyId>%1$s</AccessKeyId>
      <SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>%2$s</Expiration>
      </Credentials></%1$sResult></%1$sResponse>\
      """
          .formatted(request.replaceFirst(".*Action=(\\w+).*", "$1"), expiry);
    }
    if (request.startsWith("/federation/")) {
      return """
      {"roleCredentials":{"accessKeyId":"Sso","secretAccessKey":"s","sessionToken":"t","expiration":%d}}\
      """
          .formatted(expiry.toEpochMilli());
    }
    if (request.startsWith("/token")) {
      return "{\"accessToken\":\"refreshed\",\"expiresIn\":3600}";
    }
    return "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
  }
}
