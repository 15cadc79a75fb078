package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.hibernate.TidemarkId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with the starter, an in-memory database and a node. */
final class TidemarkAutoConfigurationTest {
  private static final Pattern COUNT = Pattern.compile("\"count\":(\\d+)");
  private static final long FIRST = 5_001;

  private final AtomicLong next = new AtomicLong(FIRST);
  private final Set<String> keys = new HashSet<>();
  private HttpServer node;

  @SpringBootApplication
  static class Shop {}

  @Entity
  static class Purchase {
    @Id
    @TidemarkId("orders")
    Long id;
  }

  @Entity
  static class Parcel {
    @Id int id;

    @TidemarkId("labels")
    @Column(nullable = false)
    String label;

    @TidemarkId("pallets")
    long pallet;
  }

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/v1/generate", this::issue);
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private void issue(HttpExchange exchange) throws IOException {
    try (exchange) {
      keys.add(exchange.getRequestHeaders().getFirst("Authorization"));
      Matcher count =
          COUNT.matcher(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      int ids = count.find() ? Integer.parseInt(count.group(1)) : 1;
      long first = next.getAndAdd(ids);
      byte[] response =
          LongStream.range(first, first + ids)
              .mapToObj("\"%d\""::formatted)
              .collect(Collectors.joining(",", "{\"ids\":[", "]}"))
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private ConfigurableApplicationContext startShop() {
    return new SpringApplicationBuilder(Shop.class)
        .web(WebApplicationType.NONE)
        .properties(
            "tidemark.urls=http://127.0.0.1:" + node.getAddress().getPort(),
            "tidemark.api-key=tmk_x",
            "spring.datasource.url=jdbc:h2:mem:shop",
            "spring.jpa.hibernate.ddl-auto=create-drop")
        .run();
  }

  @Test
  void aFieldThatIsNotTheKeyGetsAnIdUnlessTheApplicationSetsIt() {
    try (ConfigurableApplicationContext context = startShop();
        EntityManager entities =
            context.getBean(EntityManagerFactory.class).createEntityManager()) {
      Parcel generated = new Parcel();
      generated.id = 1;
      Parcel assigned = new Parcel();
      assigned.id = 2;
      assigned.label = "own";
      assigned.pallet = 7;
      entities.getTransaction().begin();
      entities.persist(generated);
      entities.persist(assigned);
      entities.flush();
      entities.clear();

      for (long id : List.of(Long.parseLong(generated.label), generated.pallet)) {
        assertTrue(id >= FIRST && id < next.get(), () -> "not from the node: " + id);
      }
      Parcel stored = entities.find(Parcel.class, 1);
      assertEquals(generated.label, stored.label);
      assertEquals(generated.pallet, stored.pallet);
      assertEquals("own", entities.find(Parcel.class, 2).label);
      assertEquals(7, entities.find(Parcel.class, 2).pallet);

      stored.label = "changed";
      entities.flush();
      entities.clear();
      assertEquals("changed", entities.find(Parcel.class, 1).label);
      entities.getTransaction().commit();
    }
  }

  @Test
  void entitiesAndTheApplicationGetTheirIdsFromTheCluster() {
    try (ConfigurableApplicationContext context = startShop()) {
      Set<Long> ids = new HashSet<>();
      EntityManager entities = context.getBean(EntityManagerFactory.class).createEntityManager();
      entities.getTransaction().begin();
      for (int i = 0; i < 100; i++) {
        Purchase purchase = new Purchase();
        entities.persist(purchase);
        ids.add(purchase.id);
      }
      entities.getTransaction().commit();
      ids.add(Long.valueOf(context.getBean(TidemarkClient.class).generate("orders")));

      assertEquals(101, ids.size());
      assertTrue(ids.stream().allMatch(id -> id >= FIRST && id < next.get()), ids::toString);
      assertEquals(Set.of("Bearer tmk_x"), keys);
    }
  }
}
