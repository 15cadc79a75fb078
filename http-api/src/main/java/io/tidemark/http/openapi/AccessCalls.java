package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.KeyRecord;
import io.tidemark.core.TokenIssuer;
import io.tidemark.node.service.Problem.Code;
import java.util.List;

/** Who may do what. */
final class AccessCalls {

  private static final int KEYS_OF_PAGE_MAX = 1_000;

  private static final Model GRANT =
      Model.answer(
          "Grant",
          Field.word("role", Role.class, "What may be done"),
          Field.texts(
                  "namespaces",
                  "With which, up to %d; a `*` at the end stands for any further characters"
                      .formatted(Grant.NAMESPACES_MAX))
              .atTimes());

  private static final Field GRANTS = Field.objects("grants", GRANT, "What is allowed");

  private static final Field WARNINGS =
      Field.texts("warnings", "What an operator should correct; left out if nothing").atTimes();

  private static final Model KEY_LIMITS =
      Model.answer("KeyLimits", Field.value("ids_per_second", "Null for no limit").orNull());

  private static final Model KEY =
      Model.answer(
          "Key",
          List.of(
              Field.text("key", "The key itself, told this once").atTimes(),
              Field.text("id", "Of the key"),
              Field.text("tenant", "Whose it is"),
              Field.text("description", "For people"),
              GRANTS,
              Field.texts("networks", "From where it counts; from everywhere if there are none"),
              Field.object("limits", KEY_LIMITS, "How much it may have"),
              Field.time("created_at", "When it was made").orNull(),
              Field.text("created_by", "Who made it").orNull(),
              Field.time("expires_at", "When it ends").orNull(),
              Field.time("last_used", "When it was used last").orNull(),
              Field.time("former_secret_until", "Until when the secret before counts")
                  .orNull()
                  .atTimes(),
              WARNINGS),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Field TENANT_OF_REQUEST =
      Field.text("tenant", "Whose it shall be, if not your own");

  private static final Model TENANT_LIMITS =
      Model.answer(
          "TenantLimits",
          Field.value("ids_per_second", "Null for no limit").orNull().atTimes(),
          Field.value("ids_per_day", "Null for no limit").orNull().atTimes(),
          Field.number("namespaces", "How many it may have; null for no limit").orNull().atTimes());

  private static final Model TENANT =
      Model.answer(
          "Tenant",
          List.of(
              Field.text("name", "Its name"),
              Field.object("limits", TENANT_LIMITS, "How much it may have"),
              Field.number("keys", "How many it has"),
              Field.time("created_at", "When it was made").orNull()),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Model KEY_SET =
      Model.answer("KeySet", Field.objects("keys", Model.free("PublicKey"), "JWKs (RFC 7517)"));

  private static final Model TOKEN_ISSUER =
      Model.answer(
          "TokenIssuer",
          List.of(
              Field.text("name", "Its name here"),
              Field.text("tenant", "Whose things its tokens reach"),
              Field.text("issuer", "The `iss` of its tokens"),
              Field.text("audience", "The `aud` of tokens for this cluster"),
              Field.texts("algorithms", "By which tokens may be signed"),
              Field.texts("subjects", "Whose tokens count; everybody's if there are none"),
              Field.text("jwks_uri", "Where its keys are fetched").orNull(),
              Field.object("jwks", KEY_SET, "Its keys"),
              GRANTS,
              Field.time("keys_changed_at", "When the keys changed last").orNull(),
              WARNINGS),
          Usual.IN_FORCE_AFTER_CHANGES);

  private static final Model MODE_REQUEST =
      Model.request(
          "AccessRequest",
          Field.word("mode", AccessMode.class, "Whether keys are needed").needed());

  static final List<Call> ALL =
      List.of(
          Call.of("GET /v1/access", "getAccess", "Tells whether keys are needed")
              .gives(
                  Model.answer(
                      "Access",
                      Field.word("mode", AccessMode.class, "Whether keys are needed"),
                      Field.number("root_keys", "How many keys may do everything"),
                      Field.objects(
                          "denials",
                          Model.answer(
                              "Denial",
                              Field.text("principal", "Who; null without a key").orNull(),
                              Field.text("from", "The address"),
                              Field.word("permission", Permission.class, "What was missing"),
                              Field.text("namespace", "For which").orNull(),
                              Field.text("fault", "What is wrong with the key").orNull(),
                              Field.number("times", "How often"),
                              Field.time("last", "When last")),
                          "What nobody granted lately on this node"))),
          Call.of("PUT /v1/access", "setAccess", "Changes whether keys are needed")
              .takes(MODE_REQUEST)
              .gives(
                  Model.answer(
                      "AccessChange",
                      List.of(Field.word("mode", AccessMode.class, "Whether keys are needed")),
                      Usual.IN_FORCE)),
          Call.of("POST /v1/access/check", "checkAccess", "Tells whether a key would be allowed")
              .takes(
                  Model.request(
                      "AccessCheck",
                      Field.text("key", "The id of the key").needed(),
                      Field.word("permission", Permission.class, "To do what").needed(),
                      Field.text("namespace", "With which")))
              .gives(
                  Model.answer(
                      "Verdict",
                      Field.flag("allowed", "Whether it would be"),
                      Field.object("by", GRANT, "By which grant").orNull(),
                      Field.text("detail", "The same for people")))
              .refuses(Code.KEY_NOT_FOUND),
          Call.of(
                  "GET /v1/access/proof",
                  "getProof",
                  "Names the file that proves who owns the node")
              .gives(Model.answer("Proof", Field.text("file", "On the node's disk"))),
          Call.of("POST /v1/access/root-key", "resetRootKey", "Makes a new root key by that proof")
              .note("All other root keys end.")
              .takes(
                  Model.request(
                      "RootKeyRequest", Field.text("proof", "What stands in the file").needed()))
              .gives(HttpStatus.CREATED, KEY)
              .refuses(Code.CREDENTIALS_INVALID),
          Call.of("GET /v1/keys", "listKeys", "Lists keys without their secrets")
              .query(Usual.limit(KEYS_OF_PAGE_MAX), Usual.PAGE_TOKEN)
              .gives(
                  Model.answer(
                      "KeyPage",
                      Field.objects("keys", KEY, "In the order of their ids"),
                      Usual.NEXT_PAGE_TOKEN)),
          Call.of("POST /v1/keys", "createKey", "Makes a key")
              .takes(
                  Model.request(
                      "KeyRequest",
                      TENANT_OF_REQUEST,
                      Field.text("description", "For people").max(KeyRecord.DESCRIPTION_LENGTH_MAX),
                      GRANTS.needed().max(Grants.COUNT_MAX),
                      Field.texts("networks", "From where it counts, such as 10.1.0.0/16")
                          .max(KeyRecord.NETWORKS_MAX),
                      Field.object("limits", KEY_LIMITS, "How much it may have"),
                      Field.text("expires_in", "How long it lives, such as 90d")))
              .gives(HttpStatus.CREATED, KEY)
              .refuses(Code.TENANT_NOT_FOUND),
          Call.of("GET /v1/keys/{id}", "getKey", "Tells what is known of a key")
              .gives(KEY)
              .refuses(Code.KEY_NOT_FOUND),
          Call.of("DELETE /v1/keys/{id}", "revokeKey", "Ends a key")
              .gives(
                  Model.answer(
                      "RevokedKey",
                      List.of(Field.text("id", "Of the key"), Field.flag("revoked", "True")),
                      Usual.IN_FORCE))
              .refuses(Code.KEY_NOT_FOUND, Code.LAST_ROOT_KEY),
          Call.of("POST /v1/keys/{id}/rotate", "rotateKey", "Gives a key a new secret")
              .takes(
                  Model.request(
                      "RotateRequest",
                      Field.text("overlap", "How long the old secret counts, such as 24h")))
              .gives(KEY)
              .refuses(Code.KEY_NOT_FOUND),
          Call.of("POST /v1/tokens", "createToken", "Makes a token for the key that you show")
              .forAnyKey()
              .takes(
                  Model.request(
                      "TokenRequest", Field.text("expires_in", "How long it lives, such as 10m")))
              .gives(
                  HttpStatus.CREATED,
                  Model.answer(
                      "Token",
                      Field.text("token", "A JWT, used as a key is"),
                      Field.time("expires_at", "When it ends")))
              .refuses(Code.CREDENTIALS_REQUIRED, Code.CREDENTIALS_INVALID),
          Call.of(
                  "GET /.well-known/jwks.json",
                  "getPublicKeys",
                  "Tells the keys that verify tokens")
              .gives(KEY_SET),
          Call.of("GET /v1/token-issuers", "listTokenIssuers", "Lists whose tokens count")
              .gives(
                  Model.answer(
                      "TokenIssuers", Field.objects("token_issuers", TOKEN_ISSUER, "All of them"))),
          Call.of("GET /v1/token-issuers/{issuer}", "getTokenIssuer", "Tells what its tokens allow")
              .gives(TOKEN_ISSUER)
              .refuses(Code.TOKEN_ISSUER_NOT_FOUND),
          Call.of(
                  "PUT /v1/token-issuers/{issuer}",
                  "putTokenIssuer",
                  "Lets somebody's tokens count")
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
                      Field.texts("algorithms", "By which tokens may be signed").needed(),
                      Field.texts("subjects", "Whose tokens count; everybody's if left out")
                          .max(TokenIssuer.SUBJECTS_MAX),
                      Field.text("jwks_uri", "Where its keys are fetched"),
                      Field.object("jwks", KEY_SET, "Its keys, if they are not fetched"),
                      GRANTS.needed().max(Grants.COUNT_MAX)))
              .gives(TOKEN_ISSUER)
              .refuses(Code.ISSUER_KEYS_MISSING, Code.RULE_INVALID, Code.TENANT_NOT_FOUND),
          Call.of("DELETE /v1/token-issuers/{issuer}", "deleteTokenIssuer", "Ends the trust")
              .gives(Usual.DELETED)
              .refuses(Code.TOKEN_ISSUER_NOT_FOUND),
          Call.of("GET /v1/tenants", "listTenants", "Lists tenants")
              .gives(Model.answer("Tenants", Field.objects("tenants", TENANT, "All of them"))),
          Call.of("GET /v1/tenants/{tenant}", "getTenant", "Tells what is known of a tenant")
              .gives(TENANT)
              .refuses(Code.TENANT_NOT_FOUND),
          Call.of("PUT /v1/tenants/{tenant}", "putTenant", "Makes a tenant, or changes its limits")
              .takes(
                  Model.request(
                      "TenantRequest",
                      Field.object("limits", TENANT_LIMITS, "What is left out has no limit")))
              .gives(TENANT)
              .gives(HttpStatus.CREATED, TENANT),
          Call.of("DELETE /v1/tenants/{tenant}", "deleteTenant", "Deletes a tenant")
              .gives(Usual.DELETED)
              .refuses(Code.TENANT_NOT_FOUND, Code.TENANT_IN_USE));

  private AccessCalls() {}
}
