package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.CredentialProvider;
import io.tidemark.client.TidemarkClient;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

final class ClientBeanTest {
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  @AfterEach
  void close() {
    context.close();
  }

  private TidemarkClient start(String... properties) {
    TestPropertyValues.of(properties).applyTo(context);
    context.register(TidemarkAutoConfiguration.class);
    context.refresh();
    return context.getBean(TidemarkClient.class);
  }

  @Test
  void aCredentialBeanReplacesTheKey() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    CredentialProvider provider = () -> "token-" + calls.incrementAndGet();
    context.registerBean(CredentialProvider.class, () -> provider);
    try (FakeNode node = new FakeNode(HttpServer.create())) {
      start("tidemark.urls=" + node.url(), "tidemark.api-key=tmk_x").generate("orders");
    }

    assertEquals(1, calls.get());
  }

  @Test
  void theFakeTakesPrecedenceOverTheApplicationsOwnClient() throws IOException {
    try (FakeNode node = new FakeNode(HttpServer.create())) {
      context.registerBean("own", TidemarkClient.class, () -> TidemarkClient.of(node.url()));

      assertEquals("1", start("tidemark.test.fake=true").generateFor("invoices", "a"));
    }
  }
}
