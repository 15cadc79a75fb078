package io.tidemark.node.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;

/** A token issuer that publishes its keys on loopback. */
final class TestingTokenIssuer implements AutoCloseable {

  static final String AUDIENCE = "tidemark";

  final AtomicInteger calls = new AtomicInteger();
  volatile int status = 200;
  volatile String padding = "";
  volatile RSAKey key;
  private final HttpServer server;

  TestingTokenIssuer(RSAKey firstKey) throws IOException {
    key = firstKey;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/keys",
        exchange -> {
          try (exchange) {
            calls.incrementAndGet();
            byte[] body =
                (new JWKSet(key.toPublicJWK()) + padding).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Location", address() + "/elsewhere");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
  }

  static RSAKey generateSigningKey(String id) throws JOSEException {
    return new RSAKeyGenerator(2_048).keyID(id).generate();
  }

  /** The issuer name in its tokens, and the location of its keys. */
  String address() {
    return "http://127.0.0.1:%d/keys".formatted(server.getAddress().getPort());
  }

  JWTClaimsSet.Builder claims(long nowMillis) {
    return new JWTClaimsSet.Builder()
        .issuer(address())
        .audience(AUDIENCE)
        .subject("repo:acme/shop")
        .expirationTime(Date.from(Instant.ofEpochMilli(nowMillis + 600_000)));
  }

  String sign(JWTClaimsSet.Builder claims) throws JOSEException {
    return sign(key, claims);
  }

  static String sign(RSAKey key, JWTClaimsSet.Builder claims) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
            claims.build());
    token.sign(new RSASSASigner(key));
    return token.serialize();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
