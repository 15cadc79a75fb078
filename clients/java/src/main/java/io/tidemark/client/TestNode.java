package io.tidemark.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node that tests share, and on which they get tenants. Thread-safe. */
final class TestNode {
  /** In a checkout, the launcher may first build the distribution. */
  private static final Duration START_MAX = Duration.ofMinutes(3);

  private static final Duration CALL_MAX = Duration.ofSeconds(30);

  /** By their files of definitions. Guarded by the class's lock, as is the next. */
  private static final Map<@Nullable Path, TestNode> RUNNING = new HashMap<>();

  /** Spares every later class the wait for the same failure. */
  private static final Map<@Nullable Path, IllegalStateException> FAILED = new HashMap<>();

  private final TestNodeProcess process;
  private final @Nullable Path file;
  private final TidemarkClient root;
  private final List<Definition> definitions;
  private final AtomicInteger tenants = new AtomicInteger();

  /** An item of {@code GET /v1/definitions}; {@code fields} is JSON. */
  private record Definition(String type, String tenant, String name, String fields) {}

  private record Page(List<Definition> definitions, String nextToken) {}

  private TestNode(TestNodeProcess process, @Nullable Path file) {
    this.process = process;
    this.file = file;
    this.root =
        TidemarkClient.builder()
            .urls(process.url())
            .apiKey(process.rootKey())
            .deadline(CALL_MAX)
            .build();
    this.definitions = file == null ? List.of() : readDefinitions();
  }

  /**
   * Creates a tenant, and first starts a node with the file if there is none.
   *
   * @param file null for an empty tenant, on any node
   * @param model the file's tenant to copy; empty for the only one with namespaces
   */
  static TestTenant createTenant(@Nullable Path file, String model) {
    if (file == null && !model.isEmpty()) {
      throw new IllegalStateException("tenant = \"%s\" needs definitions".formatted(model));
    }
    TestNode node = shared(file);
    try {
      return node.createTenant(file == null ? List.of() : node.definitionsOf(model));
    } catch (TidemarkException e) {
      throw node.process.failure("can't create the test's tenant: " + e.getMessage(), e);
    }
  }

  private static synchronized TestNode shared(@Nullable Path file) {
    TestNode running =
        file == null ? RUNNING.values().stream().findAny().orElse(null) : RUNNING.get(file);
    if (running != null) {
      return running;
    }
    IllegalStateException earlier = FAILED.get(file);
    if (earlier != null) {
      throw new IllegalStateException(earlier.getMessage(), earlier);
    }
    try {
      Path launcher =
          TestNodeProcess.findLauncher(System.getProperty("tidemark.home", ""), System.getenv());
      TestNode node = new TestNode(TestNodeProcess.start(launcher, file, START_MAX), file);
      RUNNING.put(file, node);
      return node;
    } catch (IllegalStateException e) {
      if (!Thread.currentThread().isInterrupted()) {
        FAILED.put(file, e);
      }
      throw e;
    }
  }

  private TestTenant createTenant(List<Definition> copied) {
    String name = "tidemark-test-" + tenants.incrementAndGet();
    String quotas = ofType("tenant", copied).map(Definition::fields).findFirst().orElse("{}");
    put("/v1/tenants/" + name, quotas);
    ofType("namespace", copied)
        .forEach(
            rule -> put("/v1/namespaces/%s?tenant=%s".formatted(rule.name(), name), rule.fields()));
    ClientRequest key =
        ClientRequest.post(
            "/v1/keys?tenant=" + name, Map.of("grants", List.of(Map.of("role", "admin"))));
    return new TestTenant(
        name, process.url(), process.redisUrl(), call(key, body -> body.requiredText("key")));
  }

  private List<Definition> definitionsOf(String model) {
    List<String> candidates =
        ofType("namespace", definitions).map(Definition::tenant).distinct().sorted().toList();
    if (model.isEmpty() && candidates.size() > 1) {
      throw new IllegalStateException(
          "%s has namespaces of the tenants %s; choose one with @TidemarkTest(tenant = ...)"
              .formatted(file, candidates));
    }
    String chosen = model.isEmpty() ? candidates.stream().findAny().orElse("default") : model;
    List<Definition> own = definitions.stream().filter(it -> it.tenant().equals(chosen)).toList();
    if (own.isEmpty() && !model.isEmpty()) {
      throw new IllegalStateException(
          "%s has no tenant %s; those with namespaces are %s".formatted(file, model, candidates));
    }
    return own;
  }

  private static Stream<Definition> ofType(String type, List<Definition> definitions) {
    return definitions.stream().filter(definition -> definition.type().equals(type));
  }

  private List<Definition> readDefinitions() {
    List<Definition> all = new ArrayList<>();
    String token = "";
    do {
      String query = token.isEmpty() ? "" : "?page_token=" + ClientRequest.segment(token);
      Page page = call(ClientRequest.get("/v1/definitions" + query), TestNode::readPage);
      all.addAll(page.definitions());
      token = page.nextToken();
    } while (!token.isEmpty());
    return List.copyOf(all);
  }

  private static Page readPage(JsonObject page) throws MalformedResponseException {
    List<Definition> items = new ArrayList<>();
    for (JsonObject item : page.objects("definitions")) {
      items.add(
          new Definition(
              item.requiredText("type"),
              item.requiredText("tenant"),
              item.requiredText("name"),
              Json.write(item.fields().getOrDefault("fields", Map.of()))));
    }
    return new Page(items, page.text("next_page_token"));
  }

  private void put(String path, String body) {
    var _ = call(new ClientRequest("PUT", path, body, ""), response -> response);
  }

  private <T> T call(ClientRequest request, RetryingCall.Reader<T> reader) {
    return Waiting.await(root.async().send(request, reader));
  }
}
