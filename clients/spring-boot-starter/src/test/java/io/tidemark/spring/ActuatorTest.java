package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

final class ActuatorTest {
  private static final String INDICATOR = "tidemarkHealthIndicator";

  @AutoClose
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  @Test
  void healthNeedsAReadyNodeThatAcceptsTheKey() throws Exception {
    HttpServer server = HttpServer.create();
    AtomicInteger readiness = respond(server, "/health/readiness");
    AtomicInteger caller = respond(server, "/v1/caller");
    try (FakeNode node = new FakeNode(server)) {
      start("tidemark.urls=" + node.url());
      assertEquals("UP {nodes={%s=ready}}".formatted(node.url()), health());

      caller.set(401);
      assertTrue(health().startsWith("DOWN {error=401 "), health());

      readiness.set(503);
      assertEquals(
          "DOWN {error=no node is ready, nodes={%s=not ready}}".formatted(node.url()), health());
    }
  }

  @Test
  void theFakeIsHealthy() throws Exception {
    start("tidemark.test.fake=true");

    assertEquals("UP {nodes={}}", health());
  }

  @ParameterizedTest
  @CsvSource({
    "tidemark.enabled=false, defaults.enabled=true, false",
    "redis.enabled=true, defaults.enabled=false, false",
    "tidemark.enabled=true, defaults.enabled=false, true"
  })
  void bootsSwitchesApply(String one, String other, boolean enabled) {
    start("management.health." + one, "management.health." + other);

    assertEquals(enabled, context.containsBean(INDICATOR));
  }

  @Test
  void nothingIsAddedWithoutActuatorAndMicrometer() {
    context.setClassLoader(
        new FilteredClassLoader(
            "io.micrometer.core",
            "org.springframework.boot.health",
            "org.springframework.boot.actuate"));
    start();

    assertFalse(context.containsBean(INDICATOR));
    assertFalse(context.containsBean("tidemarkMeters"));
  }

  @Test
  void callsAreTimedByRouteAndOutcome() throws IOException {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    HttpServer server = HttpServer.create();
    respond(server, "/v1/namespaces").set(403);
    try (FakeNode node = new FakeNode(server)) {
      start("tidemark.urls=" + node.url());
      context.getBean(MeterBinder.class).bindTo(registry);
      TidemarkClient client = context.getBean(TidemarkClient.class);

      client.generate("orders");
      assertThrows(TidemarkException.class, () -> client.find("invoices", "a"));
      assertThrows(TidemarkException.class, () -> client.find("credits", "b"));
    }

    awaitCalls(registry, "POST /v1/generate", "success", 1);
    awaitCalls(registry, "GET /v1/namespaces/{name}/refs/{ref}", "refused", 2);
    assertEquals(0, registry.get("tidemark.client.nodes.avoided").gauge().value());
  }

  @Test
  void aNodeThatFailsIsCountedAsAvoided() throws IOException {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    HttpServer server = HttpServer.create();
    respond(server, "/").set(503);
    try (FakeNode node = new FakeNode(server)) {
      start("tidemark.urls=" + node.url());
      context.getBean(MeterBinder.class).bindTo(registry);

      context.getBean(TidemarkClient.class).async().peek("orders");

      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> registry.get("tidemark.client.nodes.avoided").gauge().value() == 1);
    }
  }

  private void start(String... properties) {
    TestPropertyValues.of(properties).applyTo(context);
    context.register(TidemarkAutoConfiguration.class, TidemarkActuatorAutoConfiguration.class);
    context.refresh();
  }

  /** Uses reflection, because this test is compiled for Spring Boot 3 and 4. */
  private String health() throws ReflectiveOperationException {
    String name =
        SpringBootVersion.getVersion().startsWith("3.") ? "actuate.health" : "health.contributor";
    Method health =
        Class.forName("org.springframework.boot." + name + ".HealthIndicator").getMethod("health");
    return health.invoke(context.getBean(INDICATOR)).toString();
  }

  /** Returns the status of a path's responses, which is 200 at first. */
  private static AtomicInteger respond(HttpServer server, String path) {
    AtomicInteger status = new AtomicInteger(200);
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status.get(), 0);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
          }
        });
    return status;
  }

  private static void awaitCalls(
      SimpleMeterRegistry registry, String operation, String outcome, long count) {
    String[] tags = {"name", "tidemarkClient", "operation", operation, "outcome", outcome};
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> registry.timer("tidemark.client.calls", tags).count() == count);
  }
}
