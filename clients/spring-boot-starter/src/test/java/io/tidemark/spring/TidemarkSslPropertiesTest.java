package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;

/** A node whose certificate the JDK doesn't trust. */
@Tag("slow")
final class TidemarkSslPropertiesTest {
  private static final String PASSWORD = "password";

  private static FakeNode node;
  private static Path certificate;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("node.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=node",
                "-ext",
                "san=ip:127.0.0.1",
                "-alias",
                "node",
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(0, keytool.waitFor());
    KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    certificate =
        Files.writeString(
            directory.resolve("ca.crt"),
            "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(keys.getCertificate("node").getEncoded())
                + "\n-----END CERTIFICATE-----\n");
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            SslBundle.of(SslStoreBundle.of(keys, PASSWORD, null), SslBundleKey.of(PASSWORD))
                .createSslContext()));
    node = new FakeNode(server);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static long generate(String... properties) {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(TidemarkAutoConfiguration.class, SslAutoConfiguration.class)
            .web(WebApplicationType.NONE)
            .properties("tidemark.urls=" + node.url())
            .properties(properties)
            .run()) {
      return Long.parseLong(context.getBean(TidemarkClient.class).generate("orders"));
    }
  }

  @Test
  void aCaCertificateIsTrusted() {
    assertTrue(node.hasIssued(generate("tidemark.ssl.ca-certificate=" + certificate)));
  }

  @Test
  void anSslBundleIsTrusted() {
    assertTrue(
        node.hasIssued(
            generate(
                "tidemark.ssl.bundle=ids",
                "spring.ssl.bundle.pem.ids.truststore.certificate=" + certificate)));
  }

  @Test
  void withoutEitherTheFailureNamesTheCertificate() {
    TidemarkException e =
        assertThrows(TidemarkException.class, () -> generate("tidemark.deadline=5s"));
    assertTrue(String.valueOf(e.getMessage()).contains("PKIX"), e.getMessage());
  }

  @Test
  void invalidSettingsPreventTheStart() {
    RuntimeException e =
        assertThrows(
            RuntimeException.class,
            () -> generate("tidemark.ssl.ca-certificate=" + certificate + ".gone"));
    assertTrue(
        String.valueOf(e.getMessage()).contains("tidemark.ssl.ca-certificate: "), e.getMessage());
    assertThrows(IllegalArgumentException.class, () -> new TidemarkSslProperties("ids", "ca.crt"));
  }
}
