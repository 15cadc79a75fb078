package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Repeats the creation and the rotation of API keys, as after a lost response. */
final class KeyRetriesTest extends SharedServer {
  private static final String ADMIN = "{\"grants\":[{\"role\":\"admin\"}]}";
  private static final String OVERLAP = "{\"overlap\":\"1h\"}";

  private String root;

  @BeforeEach
  void createRoot() throws Exception {
    root = createRootKey();
  }

  @Test
  void aRepeatedCreationReturnsTheSameKey() throws Exception {
    Reply first = once("/v1/keys", ADMIN, root, "a");
    Reply second = once("/v1/keys", ADMIN.replace(":", " : "), root, "a");

    assertEquals(201, second.status(), second::body);
    assertEquals(secretOf(first), secretOf(second));
    assertEquals("true", second.header("Idempotent-Replayed"));
    assertNotEquals("true", first.header("Idempotent-Replayed"));
    assertTrue(works(secretOf(second)));
    assertEquals(2, ok(server.get("/v1/keys", "X-API-Key", root)).path("keys").size());
    assertEquals(List.of("key.created"), keyEvents());
  }

  @Test
  void anIdempotencyKeyBelongsToOneRequestOfOneCaller() throws Exception {
    String admin = secretOf(once("/v1/keys", ADMIN, root, "a"));

    assertReused(once("/v1/keys", ADMIN.replace("admin", "reader"), root, "a"));
    assertReused(once(rotation(admin), "{}", root, "a"));
    assertNotEquals(admin, secretOf(once("/v1/keys", ADMIN, root, "b")));
    assertNotEquals(admin, secretOf(once("/v1/keys", ADMIN, admin, "a")));
  }

  @Test
  void aRetryBringsBackNoKeyOrSecretThatHasEnded() throws Exception {
    String revoked = secretOf(once("/v1/keys", ADMIN, root, "a"));
    ok(server.delete(path(revoked), "X-API-Key", root));
    assertReused(once("/v1/keys", ADMIN, root, "a"));
    assertFalse(works(revoked));

    String rotated = secretOf(once("/v1/keys", ADMIN, root, "b"));
    ok(server.post(rotation(rotated), "{}", "X-API-Key", root));
    assertReused(once("/v1/keys", ADMIN, root, "b"));
    assertFalse(works(rotated));
  }

  @Test
  void onlyTheCallersCurrentSecretGetsAReplay() throws Exception {
    ok(once("/v1/keys", ADMIN, root, "a"));
    String token = ok(server.post("/v1/tokens", "{}", "X-API-Key", root)).path("token").asString();
    assertEquals(403, once("/v1/keys", ADMIN, token, "a").status());
    assertEquals(403, server.post("/v1/keys", ADMIN, "Idempotency-Key", "a").status());

    String next = secretOf(server.post(rotation(root), OVERLAP, "X-API-Key", root));
    assertEquals(403, once("/v1/keys", ADMIN, root, "a").status());
    assertReused(once("/v1/keys", ADMIN, next, "a"));
  }

  @Test
  void aRepeatedRotationKeepsTheOverlapOfTheSecretInUse() throws Exception {
    String deployed = secretOf(once("/v1/keys", ADMIN, root, "a"));
    ok(once(rotation(deployed) + "?dry_run=true", OVERLAP, root, "b"));
    String next = secretOf(once(rotation(deployed), OVERLAP, root, "b"));

    assertEquals(next, secretOf(once(rotation(deployed), OVERLAP, root, "b")));
    assertTrue(works(deployed));
    assertTrue(works(next));
    assertEquals(List.of("key.created", "key.rotated"), keyEvents());
  }

  @Test
  void theOnlyRootKeySurvivesALostResponse() throws Exception {
    ok(server.put("/v1/access", "{\"mode\":\"enforce\"}", "X-API-Key", root));
    String old = root;
    Reply lost = server.post(rotation(old), "{}", "X-API-Key", old);
    assertTrue(ok(lost).path("new_secret_unused").asBoolean());

    root = secretOf(server.post(rotation(old), "{}", "X-API-Key", old));
    assertFalse(ok(server.get(path(root), "X-API-Key", root)).has("new_secret_unused"));
    assertEquals(401, server.post(rotation(old), "{}", "X-API-Key", old).status());
    assertEquals(List.of("key.rotated", "key.rotated"), keyEvents());
  }

  @Test
  void anOldSecretGetsAReplayOnlyUntilTheNewOneIsUsed() throws Exception {
    String next = secretOf(once(rotation(root), OVERLAP, root, "a"));
    assertEquals(next, secretOf(once(rotation(root), OVERLAP, root, "a")));

    assertTrue(works(next));
    assertEquals(403, once(rotation(root), OVERLAP, root, "a").status());
  }

  private static Reply once(String path, String body, String key, String idempotencyKey)
      throws Exception {
    return server.post(
        path, body, "Authorization", "Bearer " + key, "Idempotency-Key", idempotencyKey);
  }

  private static String secretOf(Reply reply) {
    return ok(reply).path("key").asString();
  }

  private static String path(String key) {
    return "/v1/keys/" + key.split("_", -1)[1];
  }

  private static String rotation(String key) {
    return path(key) + "/rotate";
  }

  private static boolean works(String key) throws Exception {
    return server.get("/v1/caller", "X-API-Key", key).status() == 200;
  }

  private static void assertReused(Reply reply) {
    assertEquals("idempotency_key_reused", reply.json().path("code").asString(), reply::body);
  }

  private List<String> keyEvents() throws Exception {
    return Pattern.compile("key\\.(created|rotated)")
        .matcher(server.get("/v1/events", "X-API-Key", root).body())
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
