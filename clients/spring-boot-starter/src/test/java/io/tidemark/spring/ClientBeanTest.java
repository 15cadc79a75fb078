package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.CredentialProvider;
import io.tidemark.client.PrefetchSettings;
import io.tidemark.client.TidemarkClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;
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
  void eachNamespaceHasItsOwnPrefetchSettings() throws IOException {
    try (FakeNode node = new FakeNode(HttpServer.create())) {
      TidemarkClient client =
          start(
              "tidemark.urls=" + node.url(),
              "tidemark.prefetch.shop_orders.held-max=1",
              "tidemark.prefetch[shop.tickets].age-max=5s",
              "tidemark.prefetch[shop.tickets].held-min=20",
              "tidemark.prefetch[shop.tickets].held-max=30");

      // One request is for the caller and one for the buffer, and either may return first.
      assertTrue(node.hasIssued(Long.parseLong(client.ids("shop_orders").next())));
      assertFalse(node.hasIssued(FakeNode.FIRST + 2));
      PrefetchSettings tickets =
          PrefetchSettings.defaults().ageMax(Duration.ofSeconds(5)).held(20, 30);
      assertEquals(client.ids("shop.tickets"), client.ids("shop.tickets", tickets));
      assertEquals(client.ids("others"), client.ids("others", PrefetchSettings.defaults()));
    }
  }

  @Test
  void invalidPrefetchSettingsAreNamedAtStartup() {
    BeanCreationException failure =
        assertThrows(
            BeanCreationException.class,
            () ->
                start(
                    "tidemark.prefetch.orders.held-min=5", "tidemark.prefetch.orders.held-max=4"));

    assertTrue(failure.getMessage().contains("tidemark.prefetch.orders"), failure::getMessage);
  }

  @Test
  void theFakeTakesPrecedenceOverTheApplicationsOwnClient() throws IOException {
    try (FakeNode node = new FakeNode(HttpServer.create())) {
      context.registerBean("own", TidemarkClient.class, () -> TidemarkClient.of(node.url()));

      assertEquals("1", start("tidemark.test.fake=true").generateFor("invoices", "a"));
    }
  }
}
