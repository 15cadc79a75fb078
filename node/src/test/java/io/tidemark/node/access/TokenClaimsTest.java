package io.tidemark.node.access;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.util.Date;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Entries that require claims, and tokens shaped like those of common providers. */
final class TokenClaimsTest {

  private static final TenantId BETA = new TenantId("beta");
  private static final String ISSUER = "https://id.example.com";
  private static RSAKey first;
  private static RSAKey second;

  private final TokenCluster cluster = new TokenCluster();
  private final TokenIssuerService service =
      new TokenIssuerService(
          cluster.commands(),
          new StoredTokens(cluster.state),
          cluster.node.state,
          position -> new Propagation(List.of(), List.of(), null),
          new PublicKeyFetcher(new OutboundTrust(null)));
  private TenantId tenant = TenantId.DEFAULT;
  private RSAKey trustedKey = first;

  @BeforeAll
  static void generateKeys() throws JOSEException {
    first = TestingTokenIssuer.generateSigningKey("k1");
    second = TestingTokenIssuer.generateSigningKey("k2");
  }

  /** Stores an entry with claims such as {@code groups=a|b}. */
  private Object trust(String name, Role role, String... claims) {
    SortedMap<String, List<String>> accepted = new TreeMap<>();
    for (String claim : claims) {
      String[] parts = claim.split("=", 2);
      accepted.put(parts[0], List.of(parts[1].split("\\|", -1)));
    }
    return service.put(
        new RequestContext(cluster.rootContext().caller().in(tenant), "r"),
        new TokenIssuerName(name),
        new TokenIssuer(
            ISSUER,
            "ids",
            List.of("RS256"),
            List.of(),
            "",
            grants(role),
            new RequiredClaims(accepted)),
        new JWKSet(trustedKey).toString(),
        TokenIssuerService.Omitted.NONE,
        Precondition.none());
  }

  private static Grants grants(Role... roles) {
    return new Grants(List.of(roles).stream().map(Grant::new).toList());
  }

  /** Presents a token with these JSON members, written with single quotes. */
  private Caller signedBy(RSAKey key, String members) throws Exception {
    JWTClaimsSet.Builder claims =
        new JWTClaimsSet.Builder(JWTClaimsSet.parse("{" + members.replace('\'', '"') + "}"))
            .issuer(ISSUER)
            .subject("ann")
            .expirationTime(Date.from(cluster.node.clock.instant().plusSeconds(600)));
    return TokenCluster.caller(cluster.authorizer, TestingTokenIssuer.sign(key, claims));
  }

  private Caller caller(String members) throws Exception {
    return signedBy(first, "'aud':'ids'," + members);
  }

  private void assertClaim(String claim, String matching, String other) throws Exception {
    trust("a", Role.ISSUER, claim);
    assertEquals("", caller(matching).fault(), matching);
    assertTrue(caller(other).fault().contains("claims don't match"), other);
  }

  private void assertMismatch(String reason, String members) throws Exception {
    assertEquals("the token's claims don't match: " + reason, caller(members).fault());
  }

  @Test
  void claimsOfEveryShapeAreMatchedExactly() throws Exception {
    assertClaim("azp=shop|till", "'azp':'till'", "'azp':'Shop'");
    assertClaim("groups=ids", "'groups':[null,'x','ids']", "'groups':'not ids'");
    assertClaim("groups=ids*", "'groups':'ids*'", "'groups':['ids2',{'ids*':1}]");
    assertClaim("scope=ids/issue", "'scope':'openid ids/issue'", "'scope':'ids/issuer'");
    assertClaim("scp=ids", "'scp':'a ids'", "'scp':['a ids']");
    assertClaim("email_verified=true", "'email_verified':true", "'email_verified':false");
    assertClaim("ver=1", "'ver':1", "'ver':1.5");
    assertClaim("cognito:groups=ids", "'cognito:groups':['ids']", "'groups':['ids']");
    assertClaim("https://a.example/roles=r", "'https://a.example/roles':['r']", "'roles':['r']");
    assertClaim("realm_access.roles=r", "'realm_access':{'roles':['r']}", "'realm_access':'r'");
    assertClaim(
        "resource_access.my.app.roles=r",
        "'resource_access':{'my':{},'my.app':{'roles':['r']}}",
        "'resource_access':{'my':{'roles':['r']}}");
    assertClaim(
        "kubernetes.io.namespace=shop",
        "'kubernetes.io':{'namespace':'shop'}",
        "'kubernetes.io':{}");
  }

  @Test
  void aRefusalQuotesTheTokenOnlyIfItsSignatureIsValid() throws Exception {
    trust("a", Role.ISSUER, "groups=ids", "azp=shop");
    assertMismatch("groups is 'a', 'b?c'", "'azp':'shop','groups':['a','b\\nc']");
    assertMismatch("azp is 'blog'; groups is missing", "'azp':'blog'");
    assertTrue(caller("'azp':'" + "x".repeat(5_000) + "'").fault().length() < 300);
    RSAKey wrong = new RSAKey.Builder(second).keyID("k1").build();
    for (String members :
        List.of("'aud':'x'", "'aud':'ids'", "'aud':'ids','azp':'shop','groups':'ids'")) {
      assertEquals("the signature of the token is wrong", signedBy(wrong, members).fault());
    }
  }

  @Test
  void theGrantsOfATenantsEntriesAddUp() throws Exception {
    trust("c", Role.READER);
    trust("b", Role.ISSUER, "groups=shop");
    trust("a", Role.AUDITOR, "groups=audit|tax");
    assertEquals(grants(Role.READER), caller("'groups':[]").grants());
    Caller both = caller("'groups':['shop','tax']");
    assertEquals(grants(Role.AUDITOR, Role.ISSUER, Role.READER), both.grants());
    assertEquals("token:a:ann", both.principal().text());
    assertEquals(
        Problem.Code.RULE_INVALID,
        problemOf(() -> trust("d", Role.ADMIN, "groups=tax|audit")).code());
  }

  @Test
  void anEntryGrantsNothingToATokenSignedByAnotherEntrysKey() throws Exception {
    trust("a", Role.READER, "groups=shop");
    trustedKey = second;
    trust("b", Role.ADMIN, "groups=ops");
    assertEquals(grants(Role.READER), caller("'groups':['shop','ops']").grants());
    assertTrue(caller("'groups':['ops']").isAnonymous());
  }

  @Test
  void claimsSelectOneTenantAndRevealNoOther() throws Exception {
    cluster.byRoot(new AccessCommand.PutTenant(BETA, TenantLimits.NONE));
    trust("a", Role.ISSUER, "groups=shop");
    tenant = BETA;
    trust("b", Role.ISSUER, "beta.roles=ids");
    assertEquals(BETA, caller("'beta':{'roles':'ids'}").tenant());
    assertTrue(caller("'groups':'shop','beta':{'roles':'ids'}").fault().contains("several"));
    assertMismatch("groups is 'x'; a required claim is missing", "'groups':'x'");
    assertEquals(Problem.Code.RULE_INVALID, problemOf(() -> trust("c", Role.ISSUER)).code());
    assertEquals(
        Problem.Code.RULE_INVALID,
        problemOf(() -> trust("c", Role.ISSUER, "groups=shop", "azp=x")).code());
  }

  @Test
  void anUpgradeDoesNotWidenAStoredEntry() throws Exception {
    cluster.node.setFeatureLevel(9);
    cluster.byRoot(
        new TokenCommand.PutTokenIssuer(
            new TokenIssuerName("a"),
            new TokenIssuer(
                ISSUER,
                "ids",
                List.of("RS256"),
                List.of(),
                "",
                grants(Role.ISSUER),
                new RequiredClaims(new TreeMap<>())),
            PublishedKeys.in(new JWKSet(trustedKey).toString()),
            false,
            false));
    cluster.node.setFeatureLevel(FeatureLevel.LATEST);
    cluster.byRoot(
        new TokenCommand.RenewTokenIssuerKeys(
            new TokenIssuerName("a"), 1, PublishedKeys.in(new JWKSet(first).toString())));
    assertEquals(
        "the token's audience is not trusted: aud is missing; client_id is 'ids'",
        signedBy(first, "'client_id':'ids'").fault());
    trust("a", Role.ISSUER);
    assertEquals("", signedBy(first, "'client_id':'ids'").fault());
    assertTrue(signedBy(first, "'client_id':'other'").isAnonymous());
    assertTrue(signedBy(first, "'client_id':'ids','aud':'other'").isAnonymous());
  }
}
