package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.http.tls.LocalCertificate;
import io.tidemark.http.tls.ServedCertificate;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.support.certificate.ReloadRequests;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** Tests the server with TLS. */
final class TlsTest {

  private static final Pattern REQUEST_ID = Pattern.compile("X-Request-Id: (\\w+)\r\n");

  @TempDir private static Path directory;

  private static TlsFiles files;
  private static SSLContext trusting;
  private static RunningServer server;

  @BeforeAll
  static void start() throws Exception {
    files = certificate(directory);
    server = new RunningServer(files);
    trusting = trusting(files);
  }

  private static SSLContext trusting(TlsFiles served) throws Exception {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(served.read());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static TlsFiles certificate(Path directory) throws Exception {
    return LocalCertificate.write(directory, "secp256r1");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void theCertificatesExpiryIsAMetric() {
    assertEquals(
        86_400, server.registry.get("tidemark.https.certificate.seconds").gauge().value(), 3_600);
  }

  @ParameterizedTest
  @CsvSource({"HTTP_2,TLSv1.3", "HTTP_2,TLSv1.2", "HTTP_1_1,TLSv1.3", "HTTP_1_1,TLSv1.2"})
  void bothVersionsOfHttpAreServed(HttpClient.Version version, String protocol) throws Exception {
    SSLParameters parameters = new SSLParameters();
    parameters.setProtocols(new String[] {protocol});
    try (HttpClient client =
        HttpClient.newBuilder()
            .version(version)
            .sslContext(trusting)
            .sslParameters(parameters)
            .build()) {
      for (String path : List.of("/generate", "/v1/ids/decode")) {
        HttpResponse<String> response =
            client.send(
                HttpRequest.newBuilder(
                        URI.create("https://localhost:" + server.server.port() + path))
                    .timeout(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX))
                    .POST(BodyPublishers.ofString("{}"))
                    .build(),
                BodyHandlers.ofString());
        assertEquals(version, response.version());
        assertEquals(path.equals("/generate") ? 200 : 422, response.statusCode(), response.body());
        assertEquals(protocol, response.sslSession().orElseThrow().getProtocol());
      }
    }
  }

  @Test
  void aKeyThatBoringSslCannotUseIsServed(@TempDir Path other) throws Exception {
    TlsFiles edwards = LocalCertificate.write(other, "Ed25519");
    try (RunningServer fallback = new RunningServer(edwards);
        HttpClient client = HttpClient.newBuilder().sslContext(trusting(edwards)).build()) {
      HttpResponse<String> response =
          client.send(
              HttpRequest.newBuilder(
                      URI.create("https://localhost:" + fallback.server.port() + "/version"))
                  .timeout(Duration.ofMillis(RunningServer.REQUEST_MILLIS_MAX))
                  .build(),
              BodyHandlers.ofString());
      assertEquals(200, response.statusCode());
      assertEquals(HttpClient.Version.HTTP_2, response.version());
    }
  }

  @Test
  void pipelinedResponsesKeepTheirOrder() throws Exception {
    List<String> ids = IntStream.range(0, 200).mapToObj(i -> "r" + i).toList();
    StringBuilder requests = new StringBuilder();
    for (String id : ids) {
      requests
          .append(id.endsWith("7") ? "GET /version" : "POST /generate")
          .append(" HTTP/1.1\r\nHost: a\r\nX-Request-Id: %s\r\n".formatted(id))
          .append(id.equals(ids.getLast()) ? "Connection: close\r\n\r\n" : "\r\n");
    }
    try (SSLSocket socket =
        (SSLSocket) trusting.getSocketFactory().createSocket("127.0.0.1", server.server.port())) {
      socket.setSoTimeout(RunningServer.REQUEST_MILLIS_MAX);
      socket.getOutputStream().write(requests.toString().getBytes(StandardCharsets.US_ASCII));
      String responses =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      assertEquals(
          ids, REQUEST_ID.matcher(responses).results().map(found -> found.group(1)).toList());
    }
  }

  @Test
  void cleartextIsNotServed() {
    assertThrows(IOException.class, () -> server.get("/version"));
  }

  @Test
  void anUnusableFileIsReportedInOneLine() {
    Path missing = directory.resolve("missing.crt");
    IOException e =
        assertThrows(
            IOException.class, () -> new RunningServer(new TlsFiles(missing, files.key())));
    assertTrue(String.valueOf(e.getMessage()).contains("there is no file " + missing));
  }

  @Test
  void aNewCertificateIsLoadedWhenBothFilesArePresent(@TempDir Path renewed) throws Exception {
    TlsFiles first = certificate(renewed);
    BlockingQueue<KeyStore> served = new LinkedBlockingQueue<>();
    Disposable serving =
        Flux.from(
                new ServedCertificate("HTTPS", first, Duration.ofMillis(20), new ReloadRequests())
                    .getKeyStore())
            .subscribe(served::add);
    try {
      Certificate before = served.remove().getCertificate("node");
      TlsFiles next = certificate(Files.createDirectory(renewed.resolve("next")));
      Files.copy(next.certificate(), first.certificate(), StandardCopyOption.REPLACE_EXISTING);
      assertNull(served.poll(100, TimeUnit.MILLISECONDS), "the key is not there yet");
      Files.copy(next.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);
      KeyStore after = served.poll(RunningServer.REQUEST_MILLIS_MAX, TimeUnit.MILLISECONDS);
      assertNotNull(after);
      assertNotEquals(before, after.getCertificate("node"));
    } finally {
      serving.dispose();
    }
  }

  @Test
  void reloadingContinuesAfterBadFilesAndAcceptsAnUnorderedChainWithItsKey(@TempDir Path renewed)
      throws Exception {
    TlsFiles first = certificate(renewed);
    BlockingQueue<KeyStore> served = new LinkedBlockingQueue<>();
    Disposable serving =
        Flux.from(
                new ServedCertificate("HTTPS", first, Duration.ofMillis(5), new ReloadRequests())
                    .getKeyStore())
            .subscribe(served::add);
    try {
      served.remove();
      Files.writeString(first.certificate(), "-----BEGIN CERTIFICATE-----\nMAA=");
      assertNull(served.poll(100, TimeUnit.MILLISECONDS));

      Instant now = Instant.now();
      CertificateAuthority authority = CertificateAuthority.create(now, Duration.ofDays(1));
      KeyPair pair = CertificateAuthority.newKey();
      X509Certificate leaf =
          authority.issue(new NodeName("n1"), pair.getPublic(), now, Duration.ofDays(1));
      String all =
          PemText.of(authority.certificate())
              + PemText.of(pair.getPrivate())
              + PemText.of(leaf).repeat(2);
      Files.writeString(first.certificate(), all);
      Files.writeString(first.key(), all);
      KeyStore after = served.poll(RunningServer.REQUEST_MILLIS_MAX, TimeUnit.MILLISECONDS);
      assertNotNull(after);
      assertEquals(
          List.of(leaf, authority.certificate()), List.of(after.getCertificateChain("node")));
    } finally {
      serving.dispose();
    }
  }

  @Test
  void aReloadThatIsRequestedWhileThePortStartsIsNotLost(@TempDir Path renewed) throws Exception {
    ReloadRequests requests = new ReloadRequests();
    ServedCertificate served =
        new ServedCertificate("HTTPS", certificate(renewed), Duration.ofDays(1), requests);
    TlsFiles next = certificate(renewed);
    requests.request();

    KeyStore after = served.renewals(store -> store).blockFirst(Duration.ofSeconds(30));
    assertNotNull(after);
    assertEquals(next.chain().getFirst(), after.getCertificate("node"));
  }

  @Test
  void theFindingsWarnOfTheServedCertificatesExpiry() throws Exception {
    try (HttpClient client = HttpClient.newBuilder().sslContext(trusting).build()) {
      URI findings =
          URI.create("https://localhost:" + server.server.port() + "/v1/cluster/findings");
      String body =
          client.send(HttpRequest.newBuilder(findings).build(), BodyHandlers.ofString()).body();

      assertTrue(body.contains("The HTTPS certificate of n1 ends in "), body);
    }
  }
}
