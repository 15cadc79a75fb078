package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Preconditions on tenants and token issuers. */
final class ConditionalAccessTest extends SharedServer {

  private static final String KEYS = keys();

  enum Subject {
    TENANT("/v1/tenants/acme"),
    TOKEN_ISSUER("/v1/token-issuers/corp");

    private final String path;

    Subject(String path) {
      this.path = path;
    }

    String body(int version) {
      return this == TENANT
          ? "{\"limits\":{\"namespaces\":%d}}".formatted(version)
          : tokenIssuer(version);
    }
  }

  private String root = "";

  @BeforeEach
  void signIn() throws Exception {
    root = createRootKey();
  }

  static String tokenIssuer(int version) {
    return """
    {"issuer":"https://id.example.com","audience":"tidemark","algorithms":["ES256"],\
    "subjects":["user%d"],"grants":[{"role":"issuer"}],"jwks":%s}\
    """
        .formatted(version, KEYS);
  }

  private static String keys() {
    try {
      return new JWKSet(new ECKeyGenerator(Curve.P_256).generate()).toString();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  private Reply put(Subject subject, int version, String header, String value) throws Exception {
    var body = BodyPublishers.ofString(subject.body(version));
    return server.send("PUT", subject.path, body, "X-API-Key", root, header, value);
  }

  private Reply delete(Subject subject, String tag) throws Exception {
    return server.delete(subject.path, "X-API-Key", root, "If-Match", tag);
  }

  private String current(Subject subject) throws Exception {
    return tagOf(server.get(subject.path, "X-API-Key", root));
  }

  private static String tagOf(Reply reply) {
    ok(reply);
    return reply.header("ETag");
  }

  private static void assertUnmet(Reply reply) {
    assertProblem(reply, 412, "precondition_failed");
  }

  @ParameterizedTest
  @EnumSource
  void aWriteTakesEffectOnlyIfItsConditionHolds(Subject subject) throws Exception {
    assertUnmet(put(subject, 1, "If-Match", "*"));
    assertUnmet(put(subject, 1, "If-Match", "\"1\", \"2\""));
    String first = tagOf(put(subject, 1, "If-None-Match", "*"));
    assertUnmet(put(subject, 2, "If-None-Match", "*"));
    assertEquals(first, current(subject));

    String second = tagOf(put(subject, 2, "If-Match", first));
    assertNotEquals(first, second);
    assertUnmet(put(subject, 3, "If-Match", first));
    assertUnmet(delete(subject, first));
    assertEquals(second, current(subject));

    ok(delete(subject, tagOf(put(subject, 3, "If-Match", "\"1\", " + second))));
    assertEquals(404, server.get(subject.path, "X-API-Key", root).status());
  }

  @ParameterizedTest
  @EnumSource
  void oneOfSeveralConcurrentWritersWins(Subject subject) throws Exception {
    String tag = tagOf(put(subject, 1, "If-None-Match", "*"));
    List<Callable<Reply>> writers =
        IntStream.range(2, 8)
            .<Callable<Reply>>mapToObj(version -> () -> put(subject, version, "If-Match", tag))
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertEquals(
          List.of(200, 412, 412, 412, 412, 412),
          threads.invokeAll(writers).stream()
              .map(done -> done.resultNow().status())
              .sorted()
              .toList());
    }
  }
}
