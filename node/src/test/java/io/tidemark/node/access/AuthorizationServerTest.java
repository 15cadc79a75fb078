package io.tidemark.node.access;

import static io.tidemark.node.access.TokenCluster.awaitCaller;
import static io.tidemark.node.access.TokenCluster.caller;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tokens from a third-party server that is configured through its discovery document. */
@Tag("slow")
final class AuthorizationServerTest {

  private final TokenCluster cluster = new TokenCluster();
  private final StoredTokens stored = new StoredTokens(cluster.state);
  private final TokenIssuerService service =
      new TokenIssuerService(
          cluster.commands(),
          stored,
          cluster.node.state,
          position -> new Propagation(List.of(), List.of(), null),
          new PublicKeyFetcher(new OutboundTrust(null)));
  private final TokenIssuerKeys keys =
      new TokenIssuerKeys(
          stored,
          cluster.authorizer.unknownKeys(),
          () -> true,
          new PublicKeyFetcher(new OutboundTrust(null)),
          cluster.node.proposer,
          cluster.node.ticker);

  private void trust(JsonNode discovery) {
    assertDoesNotThrow(() ->
        service.put(
            cluster.rootContext(),
            new TokenIssuerName("corp"),
            new TokenIssuer(
                discovery.path("issuer").asString(),
                "shop",
                List.of("RS256"),
                List.of("shop"),
                discovery.path("jwks_uri").asString(),
                new Grants(List.of(new Grant(Role.ISSUER))),
                RequiredClaims.NONE),
            "",
            TokenIssuerService.Omitted.NONE,
            Precondition.none()));
  }

  /**
   * Returns a new token. The node's clock is kept at or ahead of the server's, which is real time.
   */
  private String token(AuthorizationServerProcess server, String client) throws Exception {
    String token = server.token(client);
    cluster.passMillis(Math.max(0, System.currentTimeMillis() - cluster.node.clock.millis()));
    return token;
  }

  private void assertWrong(String token, String fault) {
    Caller caller = awaitCaller(cluster.authorizer, token);
    assertTrue(caller.isAnonymous(), caller::toString);
    assertTrue(caller.fault().contains(fault), caller.fault());
  }

  @Test
  void tokensAreValidForTheirAudienceUntilExpiryAndAcrossKeyRotation() throws Exception {
    assumeTrue(
        Files.exists(AuthorizationServerProcess.JARS),
        "Maven fetches the authorization server: mvn -pl node -am test");
    try (var server = new AuthorizationServerProcess("shop", "others")) {
      trust(server.discovery());
      String token = token(server, "shop");
      Caller shop = caller(cluster.authorizer, token);
      assertEquals("token:corp:shop", shop.principal().text());
      assertTrue(shop.may(Permission.ISSUE, null));
      assertWrong(token(server, "others"), "aud is 'others'");

      server.rotateKey();
      String young = token(server, "shop");
      keys.poll();
      assertEquals("", awaitCaller(cluster.authorizer, young).fault());
      assertWrong(token, "has not published");

      cluster.passMillis(2 * AuthorizationServerProcess.TOKEN_LIFE.toMillis());
      assertWrong(young, "expired");
    }
  }
}
