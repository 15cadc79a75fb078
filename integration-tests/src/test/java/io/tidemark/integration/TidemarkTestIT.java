package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.TestTenant;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TidemarkTest;
import io.tidemark.spring.TidemarkAutoConfiguration;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import redis.clients.jedis.Jedis;

/** The JUnit extension and its Spring support. It runs last, because its node ends with the JVM. */
@Tag("slow")
@Order(Integer.MAX_VALUE)
@TidemarkTest(definitions = TidemarkTestIT.FILE, tenant = "shop")
final class TidemarkTestIT {
  static final String FILE = "classpath:test-tenants.yaml";

  private final TestTenant outer;

  TidemarkTestIT(TestTenant outer) {
    this.outer = outer;
  }

  @Test
  void theTenantHasTheNamespacesOfItsModelAndNoOthers(TidemarkClient client) {
    assertEquals("INV-001", client.generateFor("invoices", "outer"));
    assertEquals(
        404, assertThrows(TidemarkException.class, () -> client.generate("tickets")).status());
  }

  @Test
  void healthNeedsAValidKey() {
    assertEquals(Optional.empty(), outer.client().health().fault());
    try (TidemarkClient keyless = TidemarkClient.of(outer.url())) {
      assertTrue(keyless.health().fault().orElseThrow().startsWith("401"));
    }
  }

  @Test
  void anAmbiguousOrUnknownModelIsRefusedWithTheChoices() {
    for (Class<?> refused : new Class<?>[] {Ambiguous.class, Unknown.class}) {
      TidemarkTest settings = refused.getAnnotation(TidemarkTest.class);
      String message =
          assertThrows(IllegalStateException.class, () -> TestTenant.of(refused, settings))
              .getMessage();
      assertTrue(message.contains("[shop, support]"), message);
    }
  }

  @TidemarkTest(definitions = FILE)
  private static final class Ambiguous {}

  @TidemarkTest(definitions = FILE, tenant = "shpo")
  private static final class Unknown {}

  @Nested
  final class WithoutTheAnnotation {

    @Test
    void sharesTheTenant(TestTenant tenant) {
      assertSame(outer, tenant);
    }
  }

  @Nested
  @TidemarkTest
  final class WithoutDefinitions {

    @Test
    void getsAnEmptyTenantOnTheSameNode(TestTenant tenant) {
      assertEquals(outer.url(), tenant.url());
      assertThrows(TidemarkException.class, () -> tenant.client().generate("orders"));
      tenant.putNamespace("orders", "{\"kind\": \"sequence\", \"start\": \"7\"}");
      assertEquals("7", tenant.client().generate("orders"));
    }

    @Test
    void reachesItOverRedis(TestTenant tenant) {
      try (Jedis redis = new Jedis(URI.create(tenant.redisUrl()))) {
        assertEquals(1, redis.incr("visits"));
      }
      assertEquals("2", tenant.client().generate("visits"));
    }
  }

  /** Has a client of its own, which a test must not use. */
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(TidemarkAutoConfiguration.class)
  static class Application {

    @Bean
    TidemarkClient productionClient() {
      TidemarkClient client = TidemarkClient.of("http://127.0.0.1");
      client.close();
      return client;
    }
  }

  /** Its subclasses would share a context, if their tenants were not part of its key. */
  @SpringJUnitConfig(Application.class)
  @TestPropertySource(properties = "tidemark.test.fake=true")
  @TidemarkTest(definitions = FILE, tenant = "shop")
  abstract class WithSpring {
    @Autowired TidemarkClient client;
    @Autowired TestTenant bean;

    @Test
    void countingStartsAtOne(TestTenant tenant, @Autowired TidemarkClient parameter) {
      assertSame(bean, tenant);
      assertSame(client, parameter);
      assertNotEquals(outer.name(), tenant.name());
      assertEquals("INV-001", client.generateFor("invoices", tenant.name()));
    }
  }

  @Nested
  final class OneSpringTest extends WithSpring {

    @Nested
    final class Inner {

      @Test
      void sharesTheContext(@Autowired TidemarkClient inner, TestTenant tenant) {
        assertSame(client, inner);
        assertSame(bean, tenant);
      }
    }
  }

  @Nested
  final class AnotherSpringTest extends WithSpring {}
}
