package io.tidemark.tools.certs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.tls.HostNames;
import io.tidemark.node.config.NodeUri;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.certificate.TrustedCas;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the commands that manage a CA and its certificates in a folder. */
final class CertsCommandsTest {

  @TempDir private Path root;

  private CommandRun run(String command, String... arguments) {
    return CommandRun.run(
        Stream.concat(
                Stream.of("certs", command, "--dir", folder().toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private Path folder() {
    return root.resolve("certs");
  }

  @Test
  void keysAreReadableOnlyByTheirOwner() throws IOException {
    assertEquals(0, run("init").exit());
    CommandRun issue = run("issue", "n1", "n2");
    assertEquals(0, issue.exit(), issue.err());
    assertEquals(2, issue.out().lines().count());
    assertEquals(0, run("issue", "n3").exit());
    assertEquals("rw-------", permissions("authority.key"));
    assertEquals("rw-------", permissions("n1/node.key"));
    assertEquals("rw-r--r--", permissions("n1/node.crt"));
    assertEquals("rwx------", permissions("n1"));
  }

  private String permissions(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder().resolve(file)));
  }

  @Test
  void existingFilesAreNeverOverwritten() throws IOException {
    run("init");
    run("issue", "n1");
    byte[] authority = Files.readAllBytes(folder().resolve("authority.crt"));
    byte[] key = Files.readAllBytes(folder().resolve("n1/node.key"));
    assertEquals(6, run("init").exit());
    CommandRun again = run("issue", "n2", "n1");
    assertEquals(6, again.exit());
    assertTrue(again.err().contains("tidemark certs renew n1"), again.err());
    assertFalse(Files.exists(folder().resolve("n2")), "all are issued, or none");
    assertArrayEquals(authority, Files.readAllBytes(folder().resolve("authority.crt")));
    assertArrayEquals(key, Files.readAllBytes(folder().resolve("n1/node.key")));
  }

  @Test
  void renewalKeepsTheKeySoOnlyOneFileNeedsCopying() throws IOException {
    run("init");
    run("issue", "n1", "n2", "--days", "3");
    TlsFiles files = new TlsFiles(folder().resolve("n1/node.crt"), folder().resolve("n1/node.key"));
    String before = Files.readString(files.certificate());
    assertEquals(2, run("renew").out().lines().count());
    assertNotEquals(before, Files.readString(files.certificate()));
    assertDoesNotThrow(files::read, "the key still fits");

    JsonNode shown = new JsonMapper().readTree(run("show", "-o", "json").out());
    assertEquals("authority", shown.path(0).path("owner").asString());
    assertEquals("n1", shown.path(1).path("owner").asString());
    assertEquals(364, shown.path(1).path("days_left").asInt());
    assertTrue(run("show").out().startsWith("OWNER"));
  }

  @Test
  void wrongFoldersAndNamesAreRefused() {
    CommandRun nothing = run("issue", "n1");
    assertEquals(1, nothing.exit());
    assertTrue(nothing.err().contains("tidemark certs init"), nothing.err());
    assertEquals(1, run("show").exit());
    run("init");
    assertEquals(1, run("renew", "n1").exit());
    assertEquals(2, run("issue", "N 1").exit());
    assertEquals(2, run("issue", "n1", "--days", "0").exit());
    assertEquals(2, run("issue").exit());
  }

  @Test
  void anHttpsCertificateNamesHostsButNoNodeAndIsRenewedWithTheOthers() throws Exception {
    run("init");
    CommandRun issued =
        run("https", "n1", "--host", "N1.example.com,10.0.0.1", "--host", "::1", "--days", "3");
    assertEquals(0, issued.exit(), issued.err());
    assertEquals("rw-------", permissions("https-n1/https.key"));
    assertEquals(6, run("https", "n1", "--host", "other").exit());
    assertEquals(1, run("renew", "n1").out().lines().count());
    assertEquals(0, run("issue", "n1").exit());
    assertEquals(2, run("renew").out().lines().count());

    List<X509Certificate> chain =
        new TlsFiles(folder().resolve("https-n1/https.crt"), folder().resolve("https-n1/https.key"))
            .identity()
            .chain();
    TrustedCas.read(folder().resolve("https-n1/authority.crt"))
        .requireTrusted(chain, Instant.now());
    assertEquals(
        List.of("n1.example.com", "10.0.0.1", "0:0:0:0:0:0:0:1"),
        HostNames.in(chain.getFirst()).values());
    assertEquals(Optional.empty(), NodeUri.in(chain.getFirst()), "peers require this name");
    assertEquals(
        List.of("1.3.6.1.5.5.7.3.1"), chain.getFirst().getExtendedKeyUsage(), "serverAuth only");

    JsonNode shown = new JsonMapper().readTree(run("show", "-o", "json").out());
    assertEquals("https-n1", shown.path(2).path("owner").asString());
    assertEquals(364, shown.path(2).path("days_left").asInt());
  }

  @Test
  void malformedHostsAreRefused() {
    run("init");
    assertEquals(2, run("https", "n1").exit());
    for (String host :
        List.of("tidemark:node:n1", "https://a.example", "a:8080", "10.0.0.256", "a b", "")) {
      assertEquals(2, run("https", "n1", "--host", host).exit(), host);
    }
    assertFalse(Files.exists(folder().resolve("https-n1")));
  }

  @Test
  void theIssuerCertificateNamesNoMemberAndCannotServe() throws Exception {
    run("init");
    assertEquals(1, run("renew", "--issuer").exit());
    assertEquals(2, run("issue", "issuer", "--issuer").exit());
    CommandRun issued = run("issue", "--issuer");
    assertEquals(0, issued.exit(), issued.err());
    assertEquals("rw-------", permissions("issuer/issuer.key"));
    assertEquals(6, run("issue", "n1", "--issuer").exit());
    assertFalse(Files.exists(folder().resolve("n1")), "all are issued, or none");

    List<X509Certificate> chain = issuerFiles().identity().chain();
    assertTrue(NodeUri.isIssuer(chain.getFirst()));
    assertEquals(Optional.empty(), NodeUri.in(chain.getFirst()));
    assertEquals(
        List.of("1.3.6.1.5.5.7.3.2"), chain.getFirst().getExtendedKeyUsage(), "clientAuth only");
    chain
        .getFirst()
        .verify(
            TlsFiles.certificates(folder().resolve("issuer/authority.crt"))
                .getFirst()
                .getPublicKey());
  }

  @Test
  void theIssuerCertificateIsRenewedAndListedWithTheOthers() throws IOException {
    run("init");
    assertEquals(2, run("issue", "n1", "--issuer", "--days", "3").out().lines().count());
    assertFalse(run("renew", "n1").out().contains("issuer.crt"));
    assertFalse(run("renew", "--issuer", "--days", "5").out().contains("node.crt"));
    assertEquals(2, run("renew").out().lines().count());
    assertDoesNotThrow(issuerFiles()::read, "the key still fits");

    JsonNode shown = new JsonMapper().readTree(run("show", "-o", "json").out());
    assertEquals("issuer", shown.path(2).path("owner").asString());
    assertEquals(364, shown.path(2).path("days_left").asInt());
  }

  private TlsFiles issuerFiles() {
    return new TlsFiles(
        folder().resolve("issuer/issuer.crt"), folder().resolve("issuer/issuer.key"));
  }
}
