package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.api.access.TokenIssuerRequest;
import io.tidemark.http.api.lease.WorkerRequest;
import io.tidemark.http.api.namespace.RuleRequest;
import io.tidemark.node.namespace.Safeguard;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** A write that replaces something keeps the safeguards that it omits. */
final class KeptFieldsTest extends RegisterServer {

  private static final String NAMESPACE = "/v1/namespaces/a";
  private static final String TENANT = "/v1/tenants/acme";
  private static final String GAPLESS =
      "'kind':'sequence','mode':'gapless','template':'{series}-{seq}'";

  private String[] asRoot = {};

  @BeforeEach
  void createRoot() throws Exception {
    asRoot = new String[] {"X-API-Key", createRootKey()};
  }

  private Reply put(String path, String... fields) throws Exception {
    return server.put(path, json("{" + String.join(",", fields) + "}"), asRoot);
  }

  private static void assertKept(String expected, Reply reply) {
    assertEquals(expected, ok(reply).has("kept") ? fields(reply.json(), "kept") : "[]");
  }

  /** A new field belongs with the kept ones if its default lets through what a value holds back. */
  @Test
  void everyFieldIsClassedAsKeptOrReplaced() {
    assertClassed(
        RuleRequest.class,
        Stream.of(Safeguard.values()).map(Safeguard::field).collect(toSet()),
        "name never_issued kind mode step range_size_min range_size_max template reset zone"
            + " year_starts late early series_counter retention rendering prefix layout description"
            + " labels");
    assertClassed(TenantQuotas.class, Set.of("ids_per_second", "ids_per_day", "namespaces"), "");
    assertClassed(WorkerRequest.class, Set.of("workers"), "bits ttl");
    assertClassed(
        TokenIssuerRequest.class,
        Set.of("subjects", "claims"),
        "tenant issuer audience algorithms grants jwks_uri jwks");
  }

  private static void assertClassed(
      Class<? extends Record> request, Set<String> kept, String replaced) {
    assertEquals(
        Stream.of(request.getRecordComponents())
            .map(field -> field.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT))
            .sorted()
            .toList(),
        Stream.concat(kept.stream(), Stream.of(replaced.split(" ", -1)))
            .filter(name -> !name.isEmpty())
            .sorted()
            .toList());
  }

  private static String valueOf(Safeguard safeguard) {
    return switch (safeguard) {
      case START, MAX -> "'500'";
      case MAX_LENGTH -> "8";
      case ALLOWED_SERIES -> "['A']";
      case CHRONOLOGICAL -> "true";
      case WORKERS -> "'512-1023'";
      case CLOSED_THROUGH -> "'2025-12-31'";
    };
  }

  @ParameterizedTest
  @EnumSource
  void aSafeguardOutlastsAPutAndADeletionUntilNullClearsIt(Safeguard safeguard) throws Exception {
    String rule = safeguard == Safeguard.WORKERS ? "'kind':'snowflake'" : GAPLESS;
    String field = safeguard.field();
    JsonNode unset = ok(put(NAMESPACE, rule)).path(field);
    Reply set = put(NAMESPACE, rule, "'%s':%s".formatted(field, valueOf(safeguard)));
    assertKept("[]", set);

    String kept = "[" + field + "]";
    assertKept(kept, put(NAMESPACE + "?dry_run=true", rule));
    assertKept(kept, put(NAMESPACE, rule, "'description':'shop'"));
    ok(server.delete(NAMESPACE, asRoot));
    assertKept(kept, put(NAMESPACE, rule));
    JsonNode stored = ok(server.get(NAMESPACE, asRoot));
    assertEquals(set.json().required(field), stored.path(field));
    assertEquals("", stored.path("description").asString());

    assertEquals(
        safeguard == Safeguard.CLOSED_THROUGH ? stored.path(field) : unset,
        ok(put(NAMESPACE, rule, "'%s':null".formatted(field))).path(field));
  }

  @Test
  void whatTheNewRuleCannotHaveIsDropped() throws Exception {
    ok(put(NAMESPACE, GAPLESS, "'start':'5','allowed_series':['A'],'chronological':true"));

    assertKept("[start]", put(NAMESPACE, "'kind':'sequence','mode':'range'"));
    assertKept("[]", put(NAMESPACE, "'kind':'ulid'"));
  }

  @Test
  void aConflictWithAKeptFieldNamesItAndChangesNothing() throws Exception {
    ok(put(NAMESPACE, "'kind':'sequence','max':'10'"));

    Reply refused = put(NAMESPACE, "'kind':'sequence','start':'11'");
    assertProblem(refused, 422, "rule_invalid");
    assertTrue(refused.body().contains("keeps of the stored one (max)"), refused::body);
    assertEquals("1 10", fields(ok(server.get(NAMESPACE, asRoot)), "start max"));
  }

  @Test
  void aPreviewShowsTheRuleThatAPutWouldStore() throws Exception {
    ok(put(NAMESPACE, "'kind':'sequence','start':'500'"));
    ok(server.delete(NAMESPACE, asRoot));

    Reply preview = server.post(NAMESPACE + "/preview", json("{'kind':'sequence'}"), asRoot);
    assertEquals("500", ok(preview).at("/examples/0").asString());
  }

  @Test
  void aPoolKeepsItsRangeUntilNullClearsIt() throws Exception {
    String pool = "/v1/worker-pools/p/leases/";
    assertKept("[]", put(pool + "a", "'workers':'512-1023'"));

    assertEquals("513 [workers]", fields(ok(put(pool + "b")), "worker kept"));
    assertProblem(put(pool + "c", "'bits':4"), 422, "rule_invalid");
    assertEquals("0", fields(ok(put(pool + "c", "'workers':null")), "worker"));
    assertKept("[]", put(pool + "d"));
  }

  @Test
  void aTenantKeepsItsQuotasButItsSuccessorDoesNot() throws Exception {
    ok(put(TENANT, "'limits':{'ids_per_second':1,'ids_per_day':2,'namespaces':3}"));

    assertKept("[ids_per_second,ids_per_day,namespaces]", put(TENANT));
    Reply changed = put(TENANT, "'limits':{'ids_per_second':null,'namespaces':4}");
    assertKept("[ids_per_day]", changed);
    assertEquals(
        "null 2 4", fields(changed.json().path("limits"), "ids_per_second ids_per_day namespaces"));

    ok(put(NAMESPACE + "?tenant=acme", "'kind':'sequence','start':'500'"));
    ok(server.delete(NAMESPACE + "?tenant=acme", asRoot));
    ok(server.delete(TENANT, asRoot));
    assertKept("[]", put(TENANT));
    assertKept("[]", put(NAMESPACE + "?tenant=acme", "'kind':'sequence'"));
  }

  private Reply trust(String issuer, String audience, String restrictions) throws Exception {
    return put(
        "/v1/token-issuers/ci",
        "'issuer':'%s','audience':'%s'%s".formatted(issuer, audience, restrictions),
        "'algorithms':['ES256'],'grants':[{'role':'issuer'}]",
        "'jwks':" + new JWKSet(new ECKeyGenerator(Curve.P_256).generate()));
  }

  @Test
  void aTokenIssuerKeepsItsSubjectsUntilTheyAreCleared() throws Exception {
    for (String none : new String[] {"null", "[]"}) {
      assertFalse(ok(trust("i", "a", ",'subjects':['acme/*']")).has("warnings"));

      assertEquals("[acme/*] [subjects]", fields(ok(trust("i", "a", "")), "subjects kept"));
      Reply cleared = trust("i", "a", ",'subjects':" + none);
      assertKept("[]", cleared);
      assertTrue(cleared.body().contains("admits every subject"), cleared::body);
    }
  }

  @Test
  void omittingItsTenantDoesNotMoveATokenIssuerToTheDefaultOne() throws Exception {
    ok(put(TENANT));
    ok(trust("i", "a", ",'tenant':'acme'"));

    Reply refused = trust("i", "a", "");
    assertProblem(refused, 422, "rule_invalid");
    assertTrue(refused.body().contains("--tenant acme"), refused::body);
  }

  @ParameterizedTest
  @CsvSource({
    "https://token.actions.githubusercontent.com, tidemark",
    "https://gitlab.com, tidemark",
    "https://accounts.google.com, tidemark",
    "accounts.google.com, tidemark",
    "https://id.example.com/realms/staff, account"
  })
  void anAudienceThatStrangersShareNeedsSubjectsOrClaims(String issuer, String audience)
      throws Exception {
    Reply refused = trust(issuer, audience, "");
    assertProblem(refused, 422, "rule_invalid");
    assertTrue(refused.body().contains("--claim"), refused::body);

    ok(trust(issuer, audience, ",'subjects':['acme/*']"));
    assertKept("[subjects]", trust(issuer, audience, ",'claims':{'azp':'shop'}"));
    assertKept("[claims]", trust(issuer, audience, ",'subjects':null"));
    assertProblem(trust(issuer, audience, ",'claims':{}"), 422, "rule_invalid");
  }
}
