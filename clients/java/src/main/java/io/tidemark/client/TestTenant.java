package io.tidemark.client;

import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** The tenant of a class with {@link TidemarkTest}. Thread-safe. */
public final class TestTenant {
  private static final String CLASS_PATH = "classpath:";
  private static final ConcurrentMap<Class<?>, TestTenant> OF_CLASSES = new ConcurrentHashMap<>();

  private final String name;
  private final String url;
  private final String redisUrl;
  private final String apiKey;
  private final TidemarkClient client;

  TestTenant(String name, String url, String redisUrl, String apiKey) {
    this.name = name;
    this.url = url;
    this.redisUrl = redisUrl;
    this.apiKey = apiKey;
    this.client = TidemarkClient.builder().urls(url).apiKey(apiKey).build();
  }

  /**
   * Returns the tenant of a test class, and first creates it and starts the node if necessary. For
   * integrations with other frameworks; a test takes it as a parameter.
   *
   * @throws IllegalStateException if the node doesn't start, or the tenant can't be set up
   */
  public static TestTenant of(Class<?> testClass, TidemarkTest settings) {
    return OF_CLASSES.computeIfAbsent(
        testClass, _ -> TestNode.createTenant(file(testClass, settings), settings.tenant()));
  }

  /** Ends a run of the class. If it runs again, it gets another tenant. */
  static void release(Class<?> testClass) {
    TestTenant tenant = OF_CLASSES.remove(testClass);
    if (tenant != null) {
      tenant.client.close();
    }
  }

  private static @Nullable Path file(Class<?> testClass, TidemarkTest settings) {
    String location = settings.definitions();
    if (!location.startsWith(CLASS_PATH)) {
      return location.isEmpty() ? null : Path.of(location).toAbsolutePath().normalize();
    }
    String resource = location.substring(CLASS_PATH.length());
    URL found = testClass.getResource(resource.startsWith("/") ? resource : "/" + resource);
    if (found == null || !found.getProtocol().equals("file")) {
      throw new IllegalStateException(
          "the definitions %s of %s %s"
              .formatted(
                  location,
                  testClass.getName(),
                  found == null ? "don't exist" : "are inside a jar; give the path of a file"));
    }
    return Path.of(URI.create(found.toString()));
  }

  public String name() {
    return name;
  }

  /** Returns the node's HTTP address. */
  public String url() {
    return url;
  }

  /** Returns the node's address for Redis clients, with {@link #apiKey} as the password. */
  public String redisUrl() {
    return redisUrl.replace("://", "://default:" + apiKey + "@");
  }

  /** Returns a key with the role {@code admin} in this tenant. */
  public String apiKey() {
    return apiKey;
  }

  /** Returns a client with that key, which is closed after the test class. */
  public TidemarkClient client() {
    return client;
  }

  /**
   * Creates or changes a namespace.
   *
   * @param rule JSON, such as <code>{"kind": "sequence"}</code>
   * @throws TidemarkException if the node refuses it
   */
  public void putNamespace(String namespace, String rule) {
    String path = "/v1/namespaces/" + ClientRequest.segment(namespace);
    Waiting.await(client.async().send(new ClientRequest("PUT", path, rule, ""), body -> body));
  }

  @Override
  public String toString() {
    return "tenant %s at %s".formatted(name, url);
  }
}
