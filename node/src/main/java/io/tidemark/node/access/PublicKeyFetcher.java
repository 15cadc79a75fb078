package io.tidemark.node.access;

import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.outbound.RequestFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fetches the public keys of a token issuer over HTTPS, or over HTTP from localhost. It follows no
 * redirects, and limits the size and duration of the response.
 */
final class PublicKeyFetcher implements TokenIssuerKeys.Source {

  private static final Duration TIME_MAX = Duration.ofSeconds(5);
  private static final long BYTES_MAX = 256 << 10;
  private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Each fetch runs a few platform threads, which a burst of requests must not use up. */
  static final int FETCHES_MAX = 16;

  private final OutboundTrust trust;
  private final OutboundProxies proxies;
  private final Semaphore turns = new Semaphore(FETCHES_MAX, true);

  PublicKeyFetcher(OutboundTrust trust) {
    this(trust, OutboundProxies.SYSTEM);
  }

  PublicKeyFetcher(OutboundTrust trust, OutboundProxies proxies) {
    this.trust = trust;
    this.proxies = proxies;
  }

  /** No keys could be fetched; the message says why. */
  static final class FailedException extends Exception {
    private static final long serialVersionUID = 1;

    FailedException(String address, String reason) {
      super("%s did not return keys: %s".formatted(address, reason));
    }
  }

  /** Returns whether keys may be fetched from this URL. */
  static boolean isAllowed(String address) {
    try {
      URI uri = new URI(address);
      String host = uri.getHost();
      return host != null
          && uri.getUserInfo() == null
          && ("https".equals(uri.getScheme())
              || ("http".equals(uri.getScheme()) && THIS_MACHINE.contains(host)));
    } catch (URISyntaxException _) {
      return false;
    }
  }

  /** Returns the keys at an allowed address, at least one. Blocks. */
  @Override
  public List<String> at(String address) throws FailedException {
    if (!isAllowed(address)) {
      throw new FailedException(address, "only https is allowed, or http from localhost");
    }
    HttpResponse<String> response = getInTurn(address);
    if (response.statusCode() == 401 || response.statusCode() == 403) {
      throw new FailedException(
          address,
          "the response has status %d; nodes send no credential, so make the keys public or give them as jwks"
              .formatted(response.statusCode()));
    }
    if (response.statusCode() != 200) {
      throw new FailedException(
          address,
          "the response has status "
              + response.statusCode()
              + response
                  .headers()
                  .firstValue("Location")
                  .map(
                      ", and redirects are not followed; use the URL that it leads to, %.200s"
                          ::formatted)
                  .orElse(""));
    }
    List<String> keys = PublishedKeys.in(response.body());
    if (keys.isEmpty()) {
      throw new FailedException(
          address,
          "the response is not a JWK set with a public key of kind RSA or EC; use the jwks_uri of"
              + " the issuer's /.well-known/openid-configuration");
    }
    return keys;
  }

  /** Waits as long as the earlier fetches take, or the same issuers would miss every renewal. */
  private HttpResponse<String> getInTurn(String address) throws FailedException {
    try {
      turns.acquire();
      try {
        return get(address);
      } finally {
        turns.release();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new FailedException(address, "the request was interrupted");
    }
  }

  private HttpResponse<String> get(String address) throws FailedException, InterruptedException {
    URI url = URI.create(address);
    try (HttpClient client =
        proxies
            .configure(HttpClient.newBuilder(), url)
            .followRedirects(HttpClient.Redirect.NEVER)
            .sslContext(trust.context())
            .connectTimeout(TIME_MAX)
            .build()) {
      CompletableFuture<HttpResponse<String>> response =
          client.sendAsync(
              HttpRequest.newBuilder(url).timeout(TIME_MAX).build(),
              BodyHandlers.limiting(BodyHandlers.ofString(), BYTES_MAX));
      try {
        return response.get(TIME_MAX.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        String reason = RequestFailure.describe(Objects.requireNonNullElse(e.getCause(), e));
        throw new FailedException(address, proxies.explain(reason, url));
      } catch (TimeoutException _) {
        String reason = "the request timed out after %d s".formatted(TIME_MAX.toSeconds());
        throw new FailedException(address, proxies.explain(reason, url));
      } finally {
        response.cancel(true);
        client.shutdownNow();
      }
    }
  }
}
