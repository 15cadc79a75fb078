package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class PrincipalsTest extends SharedServer {

  private static void create(String name, TenantId tenant, Role role) {
    server.node.keys.create(name, tenant, new Grants(List.of(new Grant(role))));
  }

  private static List<String> names(String caller, String... keys) throws Exception {
    String query =
        Stream.of(keys)
            .map(key -> "&principal=key:" + NamedKeys.key(key).id())
            .collect(Collectors.joining());
    return ok(server.get("/v1/principals?principal=token:corp:ann" + query, "X-API-Key", caller))
        .findValuesAsString("name");
  }

  @Test
  void everyRoleSeesItsOwnNameAndReadersThoseOfTheirTenant() throws Exception {
    create("shop", TenantId.DEFAULT, Role.ISSUER);
    create("foreign", new TenantId("acme"), Role.READER);
    create("revoked", TenantId.DEFAULT, Role.ISSUER);
    server.node.keys.revoke("revoked");

    for (Role role : Role.values()) {
      String own = role.word();
      create(own, TenantId.DEFAULT, role);
      assertEquals(
          role.permissions().contains(Permission.READ) ? List.of(own, "shop") : List.of(own),
          names(own, own, "shop", "shop", "foreign", "revoked"));
    }
    assertEquals(List.of(), names("foreign", "shop", "root"));
  }

  @Test
  void anExportNamesKeysOnRequest() throws Exception {
    create("shop", TenantId.DEFAULT, Role.ADMIN);
    String rule = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";
    ok(server.put("/v1/namespaces/bills", rule, "X-API-Key", "shop"));
    ok(server.post("/generate?namespace=bills&ref=a", "", "X-API-Key", "shop"));
    ok(server.post("/v1/namespaces/bills/raise", "{\"to\":4}", "X-API-Key", "shop"));
    String key = "key:" + NamedKeys.key("shop").id();

    for (String list : List.of("/v1/namespaces/bills/documents", "/v1/namespaces/bills/gaps")) {
      String plain = server.get(list, "Accept", "text/csv", "X-API-Key", "shop").body();
      assertTrue(plain.contains("," + key + ","), plain);
      assertEquals(
          plain.replace(key, "shop (%s)".formatted(key)),
          server
              .get(list + "?include_names=true", "Accept", "text/csv", "X-API-Key", "shop")
              .body());
      assertEquals(422, server.get(list + "?include_names=true", "X-API-Key", "shop").status());
    }
  }

  @Test
  void tooManyPrincipalsAreRefused() throws Exception {
    String most = "/v1/principals?" + "principal=key%3A4k2j9x0s7dq1mzbe&".repeat(100);

    assertEquals(200, server.get(most).status());
    assertEquals(422, server.get(most + "principal=a").status());
  }

  @Test
  void aKeyIsFoundAsEventsNameItAndCanExpireInYears() throws Exception {
    String[] root = {"X-API-Key", createRootKey()};
    JsonNode key =
        ok(
            server.post(
                "/v1/keys", "{\"grants\":[{\"role\":\"reader\"}],\"expires_in\":\"1y\"}", root));
    assertEquals(
        366,
        Duration.between(
                Instant.parse(key.path("created_at").asString()),
                Instant.parse(key.path("expires_at").asString()))
            .toDays());

    String id = key.path("id").asString();
    assertEquals(id, ok(server.get("/v1/keys?search=key:" + id, root)).at("/keys/0/id").asString());
  }
}
