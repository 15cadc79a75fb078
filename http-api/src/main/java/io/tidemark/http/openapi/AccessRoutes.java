package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** The operations on API keys, tokens, tenants and the access mode. */
final class AccessRoutes {

  private static final int KEYS_OF_PAGE_MAX = 1_000;

  private static final Model GRANT =
      Model.response(
          "Grant",
          Field.word("role", Role.class, "The role that is granted"),
          Field.texts(
                  "namespaces",
                  "The namespaces it applies to, up to %d; a trailing `*` matches any suffix"
                      .formatted(Grant.NAMESPACES_MAX))
              .optional());

  private static final Field GRANTS =
      Field.objects("grants", GRANT, "The roles granted, and their namespaces");

  private static final Field WARNINGS =
      Field.texts("warnings", "Issues that an operator should fix; omitted if there are none")
          .optional();

  private static final Model KEY_LIMITS =
      Model.response("KeyLimits", Field.value("ids_per_second", "Null for no limit").nullable());

  private static final Model KEY =
      Model.response(
          "Key",
          List.of(
              Field.text("key", "The secret API key, returned only once").optional(),
              Field.text("id", "The key id"),
              Field.text("tenant", "The tenant that owns the key"),
              Field.text("description", "Free-form text"),
              GRANTS,
              Field.texts("networks", "Networks from which the key is valid; empty means any"),
              Field.object("limits", KEY_LIMITS, "The key's rate limit"),
              Field.time("created_at", "When the key was created").nullable(),
              Field.text("created_by", "The principal that created the key").nullable(),
              Field.time("expires_at", "When the key expires").nullable(),
              Field.time("last_used", "When the key was last used").nullable(),
              Field.time(
                      "former_secret_until", "When the previous secret expires, after a rotation")
                  .nullable()
                  .optional(),
              WARNINGS),
          CommonSchemas.IN_FORCE_AFTER_CHANGES);

  private static final Field TENANT_OF_REQUEST =
      Field.text("tenant", "The owning tenant; defaults to the caller's");

  private static final Model TENANT_LIMITS =
      Model.response(
          "TenantLimits",
          Field.value("ids_per_second", "Null for no limit").nullable().optional(),
          Field.value("ids_per_day", "Null for no limit").nullable().optional(),
          Field.number("namespaces", "Maximum number of namespaces; null for no limit")
              .nullable()
              .optional());

  private static final Model TENANT =
      Model.response(
          "Tenant",
          List.of(
              Field.text("name", "The tenant name"),
              Field.object("limits", TENANT_LIMITS, "The tenant's quotas"),
              Field.number("keys", "Number of API keys"),
              Field.time("created_at", "When the tenant was created").nullable()),
          CommonSchemas.IN_FORCE_AFTER_CHANGES);

  private static final Model KEY_SET =
      Model.response("KeySet", Field.objects("keys", Model.free("PublicKey"), "JWKs (RFC 7517)"));

  private static final Model TOKEN_ISSUER =
      Model.response(
          "TokenIssuer",
          List.of(
              Field.text("name", "The name under which the issuer is registered"),
              Field.text("tenant", "The tenant that its tokens give access to"),
              Field.text("issuer", "The `iss` of its tokens"),
              Field.text("audience", "The `aud` of tokens for this cluster"),
              Field.texts("algorithms", "Accepted signature algorithms"),
              Field.texts("subjects", "Accepted subjects; empty means any"),
              Field.text("jwks_uri", "The URL from which its public keys are fetched").nullable(),
              Field.object("jwks", KEY_SET, "Its public keys"),
              GRANTS,
              Field.time("keys_changed_at", "When its public keys last changed").nullable(),
              WARNINGS),
          CommonSchemas.IN_FORCE_AFTER_CHANGES);

  private static final Model MODE_REQUEST =
      Model.request(
          "AccessRequest",
          Field.word("mode", AccessMode.class, "Whether credentials are required").required());

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of("GET /v1/access", "getAccess", "Get the access mode")
              .returns(
                  Model.response(
                      "Access",
                      Field.word("mode", AccessMode.class, "Whether credentials are required"),
                      Field.number("root_keys", "Number of root keys"),
                      Field.objects(
                          "denials",
                          Model.response(
                              "Denial",
                              Field.text("principal", "The caller; null if it presented no key")
                                  .nullable(),
                              Field.text("from", "The client's address"),
                              Field.word("permission", Permission.class, "The missing permission"),
                              Field.text("namespace", "The namespace concerned").nullable(),
                              Field.text("fault", "Why the credential is invalid").nullable(),
                              Field.number("times", "Number of occurrences"),
                              Field.time("last", "The latest occurrence")),
                          "Recent requests on this node that no grant allowed"))),
          ApiOperation.of("PUT /v1/access", "setAccess", "Set the access mode")
              .requestBody(MODE_REQUEST)
              .returns(
                  Model.response(
                      "AccessChange",
                      List.of(
                          Field.word("mode", AccessMode.class, "Whether credentials are required")),
                      CommonSchemas.IN_FORCE)),
          ApiOperation.of(
                  "POST /v1/access/check", "checkAccess", "Check whether a key has a permission")
              .requestBody(
                  Model.request(
                      "AccessCheck",
                      Field.text("key", "The id of the key").required(),
                      Field.word("permission", Permission.class, "The permission to check")
                          .required(),
                      Field.text("namespace", "The namespace to check")))
              .returns(
                  Model.response(
                      "Verdict",
                      Field.flag("allowed", "Whether the key has the permission"),
                      Field.object("by", GRANT, "The grant that allows it").nullable(),
                      Field.text("detail", "A human-readable explanation")))
              .errors(Code.KEY_NOT_FOUND),
          ApiOperation.of(
                  "GET /v1/access/proof",
                  "getProof",
                  "Get the path of the file that proves ownership of the node")
              .returns(Model.response("Proof", Field.text("file", "A path on the node's disk")))
              .requiresAcceptableType(),
          ApiOperation.of(
                  "POST /v1/access/root-key",
                  "resetRootKey",
                  "Create a new root key with proof of ownership")
              .description("Revokes all other root keys.")
              .requestBody(
                  Model.request(
                      "RootKeyRequest",
                      Field.text("proof", "The content of the proof file").required()))
              .returns(HttpStatus.CREATED, KEY)
              .errors(Code.CREDENTIALS_INVALID),
          ApiOperation.of("GET /v1/keys", "listKeys", "List API keys, without their secrets")
              .query(CommonSchemas.limit(KEYS_OF_PAGE_MAX), CommonSchemas.PAGE_TOKEN)
              .returns(
                  Model.response(
                      "KeyPage",
                      Field.objects("keys", KEY, "Sorted by id"),
                      CommonSchemas.NEXT_PAGE_TOKEN)),
          ApiOperation.of("POST /v1/keys", "createKey", "Create an API key")
              .requestBody(
                  Model.request(
                      "KeyRequest",
                      TENANT_OF_REQUEST,
                      Field.text("description", "Free-form text")
                          .max(KeyRecord.DESCRIPTION_LENGTH_MAX),
                      GRANTS.required().max(Grants.COUNT_MAX),
                      Field.texts(
                              "networks",
                              "Networks from which the key is valid, such as 10.1.0.0/16")
                          .max(KeyRecord.NETWORKS_MAX),
                      Field.object("limits", KEY_LIMITS, "The key's rate limit"),
                      Field.text("expires_in", "The key's lifetime, such as 90d")))
              .returns(HttpStatus.CREATED, KEY)
              .errors(Code.TENANT_NOT_FOUND),
          ApiOperation.of("GET /v1/keys/{id}", "getKey", "Get an API key's metadata")
              .returns(KEY)
              .errors(Code.KEY_NOT_FOUND),
          ApiOperation.of("DELETE /v1/keys/{id}", "revokeKey", "Revoke an API key")
              .returns(
                  Model.response(
                      "RevokedKey",
                      List.of(Field.text("id", "The key id"), Field.flag("revoked", "True")),
                      CommonSchemas.IN_FORCE))
              .errors(Code.KEY_NOT_FOUND, Code.LAST_ROOT_KEY),
          ApiOperation.of("POST /v1/keys/{id}/rotate", "rotateKey", "Rotate an API key's secret")
              .requestBody(
                  Model.request(
                      "RotateRequest",
                      Field.text("overlap", "How long the old secret stays valid, such as 24h")))
              .returns(KEY)
              .errors(Code.KEY_NOT_FOUND),
          ApiOperation.of(
                  "POST /v1/tokens", "createToken", "Exchange an API key for a short-lived JWT")
              .forAnyKey()
              .requestBody(
                  Model.request(
                      "TokenRequest",
                      Field.text("expires_in", "The token's lifetime, such as 10m")))
              .returns(
                  HttpStatus.CREATED,
                  Model.response(
                      "Token",
                      Field.text("token", "A JWT, presented like an API key"),
                      Field.time("expires_at", "When the token expires")))
              .errors(Code.CREDENTIALS_REQUIRED, Code.CREDENTIALS_INVALID),
          ApiOperation.of(
                  "GET /.well-known/jwks.json",
                  "getPublicKeys",
                  "Get the public keys that verify tokens")
              .returns(KEY_SET)
              .requiresAcceptableType(),
          ApiOperation.of("GET /v1/token-issuers", "listTokenIssuers", "List trusted token issuers")
              .returns(
                  Model.response(
                      "TokenIssuers",
                      Field.objects("token_issuers", TOKEN_ISSUER, "All trusted issuers"))),
          ApiOperation.of("GET /v1/token-issuers/{issuer}", "getTokenIssuer", "Get a token issuer")
              .returns(TOKEN_ISSUER)
              .errors(Code.TOKEN_ISSUER_NOT_FOUND),
          ApiOperation.of(
                  "PUT /v1/token-issuers/{issuer}",
                  "putTokenIssuer",
                  "Trust an external token issuer")
              .requestBody(
                  Model.request(
                      "TokenIssuerRequest",
                      TENANT_OF_REQUEST,
                      Field.text("issuer", "The `iss` of its tokens")
                          .required()
                          .max(TokenIssuer.LENGTH_MAX),
                      Field.text("audience", "The `aud` of tokens for this cluster")
                          .required()
                          .max(TokenIssuer.LENGTH_MAX),
                      Field.texts("algorithms", "Accepted signature algorithms").required(),
                      Field.texts("subjects", "Accepted subjects; any if omitted")
                          .max(TokenIssuer.SUBJECTS_MAX),
                      Field.text("jwks_uri", "The URL from which its public keys are fetched"),
                      Field.object("jwks", KEY_SET, "Its public keys, if they are not fetched"),
                      GRANTS.required().max(Grants.COUNT_MAX)))
              .returns(TOKEN_ISSUER)
              .errors(Code.ISSUER_KEYS_MISSING, Code.RULE_INVALID, Code.TENANT_NOT_FOUND),
          ApiOperation.of(
                  "DELETE /v1/token-issuers/{issuer}",
                  "deleteTokenIssuer",
                  "Stop trusting a token issuer")
              .returns(CommonSchemas.DELETED)
              .errors(Code.TOKEN_ISSUER_NOT_FOUND),
          ApiOperation.of("GET /v1/tenants", "listTenants", "List tenants")
              .returns(Model.response("Tenants", Field.objects("tenants", TENANT, "All tenants"))),
          ApiOperation.of("GET /v1/tenants/{tenant}", "getTenant", "Get a tenant")
              .returns(TENANT)
              .errors(Code.TENANT_NOT_FOUND),
          ApiOperation.of(
                  "PUT /v1/tenants/{tenant}", "putTenant", "Create a tenant or change its quotas")
              .requestBody(
                  Model.request(
                      "TenantRequest",
                      Field.object(
                          "limits", TENANT_LIMITS, "The quotas; an omitted one is unlimited")))
              .returns(TENANT)
              .returns(HttpStatus.CREATED, TENANT),
          ApiOperation.of("DELETE /v1/tenants/{tenant}", "deleteTenant", "Delete a tenant")
              .returns(CommonSchemas.DELETED)
              .errors(Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE));

  private AccessRoutes() {}
}
