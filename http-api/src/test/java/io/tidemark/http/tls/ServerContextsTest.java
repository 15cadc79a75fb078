package io.tidemark.http.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.node.support.certificate.ReloadRequests;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the choice between BoringSSL and the JDK's TLS. */
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"})
final class ServerContextsTest {

  @TempDir private Path directory;

  private SslContext context(String key) throws Exception {
    return ServerContexts.create("test", LocalCertificate.write(directory, key).read(), _ -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"secp256r1", "secp384r1", "RSA"})
  void commonKeysUseBoringSslWithForwardSecrecy(String key) throws Exception {
    var context = assertInstanceOf(ReferenceCountedOpenSslContext.class, context(key));

    assertFalse(context.cipherSuites().stream().anyMatch(suite -> suite.startsWith("TLS_RSA_")));
    assertTrue(context.release(), "the trial handshakes have kept a reference");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ed25519", "Ed448"})
  void otherKeysUseTheJdk(String key) throws Exception {
    assertInstanceOf(JdkSslContext.class, context(key));
  }

  @Test
  void httpsServesClientsWithoutGcm() throws Exception {
    KeyStore store = LocalCertificate.write(directory, "RSA").read();
    SslContext context = new HttpsContexts().serverBuilder().keyStore(store).buildTcp();

    assertTrue(context.cipherSuites().contains("TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA"));
    assertTrue(ReferenceCountUtil.release(context));
  }

  @Test
  void theJdkIsUsedWithoutTheNativeLibrary() throws Exception {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.contains("boringssl-static")) {
        path.add(Path.of(entry).toUri().toURL());
      }
    }
    KeyStore store = LocalCertificate.write(directory, "secp256r1").read();
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Method create =
          loader
              .loadClass(ServerContexts.class.getName())
              .getDeclaredMethod("create", String.class, KeyStore.class, Consumer.class);
      create.setAccessible(true);

      Object context = create.invoke(null, "test", store, (Consumer<?>) _ -> {});
      assertEquals("JdkSslServerContext", context.getClass().getSimpleName());
    }
  }

  @Test
  @Timeout(60)
  void theRedisPortChoosesAgainForEachCertificate() throws Exception {
    ReloadRequests requests = new ReloadRequests();
    ServedCertificate certificate =
        new ServedCertificate(
            "Redis", LocalCertificate.write(directory, "secp256r1"), Duration.ofDays(1), requests);
    try (RedisTls tls = new RedisTls(certificate)) {
      assertTrue(usesBoringSsl(tls));
      for (String key : List.of("Ed25519", "secp256r1")) {
        LocalCertificate.write(directory, key);
        requests.request();
        while (usesBoringSsl(tls) != key.equals("secp256r1")) {
          assertFalse(Thread.interrupted(), key + " was not loaded");
        }
      }
    }
  }

  private static boolean usesBoringSsl(RedisTls tls) {
    EmbeddedChannel channel = new EmbeddedChannel();
    try {
      tls.secure(channel);
      return channel.pipeline().get(SslHandler.class).engine()
          instanceof ReferenceCountedOpenSslEngine;
    } finally {
      var _ = channel.close();
      channel.releaseOutbound();
    }
  }
}
