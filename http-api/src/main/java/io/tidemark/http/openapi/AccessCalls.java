package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.node.service.Problem.Code;
import java.util.List;

/** The operations on API keys, tokens, tenants and the access mode. */
final class AccessCalls {

  private static final int KEYS_OF_PAGE_MAX = 1_000;

  private static final Model GRANT =
      Model.answer(
          "Grant",
          Field.word("role", Role.class, "The role that is granted"),
          Field.texts(
                  "namespaces",
                  "The namespaces it applies to, up to %d; a trailing `*` matches any suffix"
                      .formatted(Grant.NAMESPACES_MAX))
              .atTimes());

  private static final Field GRANTS =
      Field.objects("grants", GRANT, "The roles granted, and their namespaces");

  private static final Field WARNINGS =
      Field.texts("warnings", "Issues that an operator should fix; omitted if there are none")
          .atTimes();

  private static final Model KEY_LIMITS =
      Model.answer("KeyLimits", Field.value("ids_per_second", "Null for no limit").orNull());

  private static final Model KEY =
      Model.answer(
          "Key",
          List.of(
              Field.text("key", "The secret API key, returned only once").atTimes(),
              Field.text("id", "The key id"),
              Field.text("tenant", "The tenant that owns the key"),
              Field.text("description", "Free-form text"),
              GRANTS,
              Field.texts("networks", "Networks from which the key is valid; empty means any"),
              Field.object("limits", KEY_LIMITS, "The key's rate limit"),
              Field.time("created_at", "When the key was created").orNull(),
              Field.text("created_by", "The principal that created the key").orNull(),
              Field.time("expires_at", "When the key expires").orNull(),
              Field.time("last_used", "When the key was last used").orNull(),
              Field.time(
                      "former_secret_until", "When the previous secret expires, after a rotation")
                  .orNull()
                  .atTimes(),
              WARNINGS),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Field TENANT_OF_REQUEST =
      Field.text("tenant", "The owning tenant; defaults to the caller's");

  private static final Model TENANT_LIMITS =
      Model.answer(
          "TenantLimits",
          Field.value("ids_per_second", "Null for no limit").orNull().atTimes(),
          Field.value("ids_per_day", "Null for no limit").orNull().atTimes(),
          Field.number("namespaces", "Maximum number of namespaces; null for no limit")
              .orNull()
              .atTimes());

  private static final Model TENANT =
      Model.answer(
          "Tenant",
          List.of(
              Field.text("name", "The tenant name"),
              Field.object("limits", TENANT_LIMITS, "The tenant's quotas"),
              Field.number("keys", "Number of API keys"),
              Field.time("created_at", "When the tenant was created").orNull()),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Model KEY_SET =
      Model.answer("KeySet", Field.objects("keys", Model.free("PublicKey"), "JWKs (RFC 7517)"));

  private static final Model TOKEN_ISSUER =
      Model.answer(
          "TokenIssuer",
          List.of(
              Field.text("name", "The name under which the issuer is registered"),
              Field.text("tenant", "The tenant that its tokens give access to"),
              Field.text("issuer", "The `iss` of its tokens"),
              Field.text("audience", "The `aud` of tokens for this cluster"),
              Field.texts("algorithms", "Accepted signature algorithms"),
              Field.texts("subjects", "Accepted subjects; empty means any"),
              Field.text("jwks_uri", "The URL from which its public keys are fetched").orNull(),
              Field.object("jwks", KEY_SET, "Its public keys"),
              GRANTS,
              Field.time("keys_changed_at", "When its public keys last changed").orNull(),
              WARNINGS),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Model MODE_REQUEST =
      Model.request(
          "AccessRequest",
          Field.word("mode", AccessMode.class, "Whether credentials are required").needed());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/access", "getAccess", "Get the access mode")
              .gives(
                  Model.answer(
                      "Access",
                      Field.word("mode", AccessMode.class, "Whether credentials are required"),
                      Field.number("root_keys", "Number of root keys"),
                      Field.objects(
                          "denials",
                          Model.answer(
                              "Denial",
                              Field.text("principal", "The caller; null if it presented no key")
                                  .orNull(),
                              Field.text("from", "The client's address"),
                              Field.word("permission", Permission.class, "The missing permission"),
                              Field.text("namespace", "The namespace concerned").orNull(),
                              Field.text("fault", "Why the credential is invalid").orNull(),
                              Field.number("times", "Number of occurrences"),
                              Field.time("last", "The latest occurrence")),
                          "Recent requests on this node that no grant allowed"))),
          Call.of("PUT /v1/access", "setAccess", "Set the access mode")
              .takes(MODE_REQUEST)
              .gives(
                  Model.answer(
                      "AccessChange",
                      List.of(
                          Field.word("mode", AccessMode.class, "Whether credentials are required")),
                      Usual.IN_FORCE)),
          Call.of("POST /v1/access/check", "checkAccess", "Check whether a key has a permission")
              .takes(
                  Model.request(
                      "AccessCheck",
                      Field.text("key", "The id of the key").needed(),
                      Field.word("permission", Permission.class, "The permission to check")
                          .needed(),
                      Field.text("namespace", "The namespace to check")))
              .gives(
                  Model.answer(
                      "Verdict",
                      Field.flag("allowed", "Whether the key has the permission"),
                      Field.object("by", GRANT, "The grant that allows it").orNull(),
                      Field.text("detail", "A human-readable explanation")))
              .refuses(Code.KEY_NOT_FOUND),
          Call.of(
                  "GET /v1/access/proof",
                  "getProof",
                  "Get the path of the file that proves ownership of the node")
              .gives(Model.answer("Proof", Field.text("file", "A path on the node's disk")))
              .requiresAcceptableType(),
          Call.of(
                  "POST /v1/access/root-key",
                  "resetRootKey",
                  "Create a new root key with proof of ownership")
              .note("Revokes all other root keys.")
              .takes(
                  Model.request(
                      "RootKeyRequest",
                      Field.text("proof", "The content of the proof file").needed()))
              .gives(HttpStatus.CREATED, KEY)
              .refuses(Code.CREDENTIALS_INVALID),
          Call.of("GET /v1/keys", "listKeys", "List API keys, without their secrets")
              .query(Usual.limit(KEYS_OF_PAGE_MAX), Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "KeyPage",
                      Field.objects("keys", KEY, "Sorted by id"),
                      Usual.NEXT_PAGE_TOKEN)),
          Call.of("POST /v1/keys", "createKey", "Create an API key")
              .takes(
                  Model.request(
                      "KeyRequest",
                      TENANT_OF_REQUEST,
                      Field.text("description", "Free-form text")
                          .max(KeyRecord.DESCRIPTION_LENGTH_MAX),
                      GRANTS.needed().max(Grants.COUNT_MAX),
                      Field.texts(
                              "networks",
                              "Networks from which the key is valid, such as 10.1.0.0/16")
                          .max(KeyRecord.NETWORKS_MAX),
                      Field.object("limits", KEY_LIMITS, "The key's rate limit"),
                      Field.text("expires_in", "The key's lifetime, such as 90d")))
              .gives(HttpStatus.CREATED, KEY)
              .refuses(Code.TENANT_NOT_FOUND),
          Call.of("GET /v1/keys/{id}", "getKey", "Get an API key's metadata")
              .gives(KEY)
              .refuses(Code.KEY_NOT_FOUND),
          Call.of("DELETE /v1/keys/{id}", "revokeKey", "Revoke an API key")
              .gives(
                  Model.answer(
                      "RevokedKey",
                      List.of(Field.text("id", "The key id"), Field.flag("revoked", "True")),
                      Usual.IN_FORCE))
              .refuses(Code.KEY_NOT_FOUND, Code.LAST_ROOT_KEY),
          Call.of("POST /v1/keys/{id}/rotate", "rotateKey", "Rotate an API key's secret")
              .takes(
                  Model.request(
                      "RotateRequest",
                      Field.text("overlap", "How long the old secret stays valid, such as 24h")))
              .gives(KEY)
              .refuses(Code.KEY_NOT_FOUND),
          Call.of("POST /v1/tokens", "createToken", "Exchange an API key for a short-lived JWT")
              .forAnyKey()
              .takes(
                  Model.request(
                      "TokenRequest",
                      Field.text("expires_in", "The token's lifetime, such as 10m")))
              .gives(
                  HttpStatus.CREATED,
                  Model.answer(
                      "Token",
                      Field.text("token", "A JWT, presented like an API key"),
                      Field.time("expires_at", "When the token expires")))
              .refuses(Code.CREDENTIALS_REQUIRED, Code.CREDENTIALS_INVALID),
          Call.of(
                  "GET /.well-known/jwks.json",
                  "getPublicKeys",
                  "Get the public keys that verify tokens")
              .gives(KEY_SET)
              .requiresAcceptableType(),
          Call.of("GET /v1/token-issuers", "listTokenIssuers", "List trusted token issuers")
              .gives(
                  Model.answer(
                      "TokenIssuers",
                      Field.objects("token_issuers", TOKEN_ISSUER, "All trusted issuers"))),
          Call.of("GET /v1/token-issuers/{issuer}", "getTokenIssuer", "Get a token issuer")
              .gives(TOKEN_ISSUER)
              .refuses(Code.TOKEN_ISSUER_NOT_FOUND),
          Call.of(
                  "PUT /v1/token-issuers/{issuer}",
                  "putTokenIssuer",
                  "Trust an external token issuer")
              .takes(
                  Model.request(
                      "TokenIssuerRequest",
                      TENANT_OF_REQUEST,
                      Field.text("issuer", "The `iss` of its tokens")
                          .needed()
                          .max(TokenIssuer.LENGTH_MAX),
                      Field.text("audience", "The `aud` of tokens for this cluster")
                          .needed()
                          .max(TokenIssuer.LENGTH_MAX),
                      Field.texts("algorithms", "Accepted signature algorithms").needed(),
                      Field.texts("subjects", "Accepted subjects; any if omitted")
                          .max(TokenIssuer.SUBJECTS_MAX),
                      Field.text("jwks_uri", "The URL from which its public keys are fetched"),
                      Field.object("jwks", KEY_SET, "Its public keys, if they are not fetched"),
                      GRANTS.needed().max(Grants.COUNT_MAX)))
              .gives(TOKEN_ISSUER)
              .refuses(Code.ISSUER_KEYS_MISSING, Code.RULE_INVALID, Code.TENANT_NOT_FOUND),
          Call.of(
                  "DELETE /v1/token-issuers/{issuer}",
                  "deleteTokenIssuer",
                  "Stop trusting a token issuer")
              .gives(Usual.DELETED)
              .refuses(Code.TOKEN_ISSUER_NOT_FOUND),
          Call.of("GET /v1/tenants", "listTenants", "List tenants")
              .gives(Model.answer("Tenants", Field.objects("tenants", TENANT, "All tenants"))),
          Call.of("GET /v1/tenants/{tenant}", "getTenant", "Get a tenant")
              .gives(TENANT)
              .refuses(Code.TENANT_NOT_FOUND),
          Call.of("PUT /v1/tenants/{tenant}", "putTenant", "Create a tenant or change its quotas")
              .takes(
                  Model.request(
                      "TenantRequest",
                      Field.object(
                          "limits", TENANT_LIMITS, "The quotas; an omitted one is unlimited")))
              .gives(TENANT)
              .gives(HttpStatus.CREATED, TENANT),
          Call.of("DELETE /v1/tenants/{tenant}", "deleteTenant", "Delete a tenant")
              .gives(Usual.DELETED)
              .refuses(Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE));

  private AccessCalls() {}
}
