package io.tidemark.http.resource.access;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.http.annotation.Status;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Permission;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.Fingerprints;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.value.Precondition;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.KeyPage;
import io.tidemark.http.api.access.KeyRequest;
import io.tidemark.http.api.access.KeyUpdateRequest;
import io.tidemark.http.api.access.RevokedKey;
import io.tidemark.http.api.access.RotateRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.AccessControlService.Updated;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code /v1/keys}: a tenant's API keys. */
@Controller(value = "/v1/keys", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class ApiKeysResource {

  private static final int SEARCHED_KEYS_MAX = 10_000;
  private static final String ETAG = "Identifies the settings, for `If-Match`";

  private final Services services;

  ApiKeysResource(Services services) {
    this.services = services;
  }

  /**
   * List API keys, without their secrets.
   *
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   * @param search list only the keys whose id or description contains this text, ignoring case. One
   *     request examines 10,000 keys, so an empty page can have a next one
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.AUDIT)
  KeyPage listKeys(
      Exchange exchange,
      @QueryValue(defaultValue = "100") @Min(1) @Max(1_000) int limit,
      @QueryValue("page_token") @Nullable String pageToken,
      @QueryValue @Nullable String search) {
    AccessKeyId after = pageToken == null ? null : id(pageToken);
    String text = Objects.requireNonNullElse(search, "").strip().toLowerCase(Locale.ROOT);
    int examined = text.isEmpty() ? limit : SEARCHED_KEYS_MAX;
    List<ApiKeyRecord> keys = access().keys(exchange.context(), after, examined + 1);
    List<ApiKeyRecord> found =
        keys.stream().limit(examined).filter(key -> matches(key, text)).toList();
    return new KeyPage(
        found.stream().limit(limit).map(this::described).toList(),
        found.size() > limit ? tokenAfter(found, limit) : tokenAfter(keys, examined));
  }

  private static boolean matches(ApiKeyRecord key, String text) {
    return key.id()
            .value()
            .contains(text.startsWith("key:") ? text.substring("key:".length()) : text)
        || key.terms().description().toLowerCase(Locale.ROOT).contains(text);
  }

  private static @Nullable String tokenAfter(List<ApiKeyRecord> keys, int count) {
    return keys.size() > count ? keys.get(count - 1).id().value() : null;
  }

  /** Create an API key. */
  @Post
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.KEYS)
  @Status(HttpStatus.CREATED)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @MayReplay
  @Errors({Code.TENANT_NOT_FOUND, Code.IDEMPOTENCY_KEY_REUSED})
  HttpResponse<Key> createKey(Exchange exchange, @Body KeyRequest body) {
    Issued issued =
        access()
            .createKey(
                services.forTenant(exchange, body.toTenant()),
                Objects.requireNonNullElse(body.description(), ""),
                body.toGrants(),
                body.toNetworks(),
                body.toIdsPerSecond(),
                body.toLifetime(),
                idempotencyKey(exchange));
    Key key = Key.withSecret(issued, access().missingNamespaces(issued.record()));
    return marked(HttpResponse.created(key), issued);
  }

  /** Get an API key's metadata. */
  @Get("/{id}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.AUDIT)
  @Errors(Code.KEY_NOT_FOUND)
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  HttpResponse<Key> getKey(Exchange exchange, @PathVariable String id) {
    ApiKeyRecord key = access().key(exchange.context(), id(id));
    return withEtag(described(key), key);
  }

  /**
   * Change an API key's grants, limits or description. Its secret stays.
   *
   * @param dryRun whether to only check the request
   */
  @Patch("/{id}")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.KEYS)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @RequestBody(content = @Content(schema = @Schema(implementation = KeyUpdateRequest.class)))
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @Errors({
    Code.KEY_NOT_FOUND,
    Code.KEY_EXPIRED,
    Code.LAST_ROOT_KEY,
    Code.LIMIT_REACHED,
    Code.PRECONDITION_FAILED,
    Code.UNKNOWN_FEATURE
  })
  HttpResponse<Key> updateKey(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body byte[] body) {
    AccessKeyId key = id(id);
    JsonFields given = Requests.fields(body);
    if (given.isNull("grants")) {
      throw HttpProblems.invalid("grants", KeyUpdateRequest.NO_GRANTS);
    }
    KeyChange change = Requests.bind(Requests.fields(body), KeyUpdateRequest.class).toChange(given);
    Precondition precondition =
        Preconditions.of(exchange)
            .narrow(() -> Fingerprints.ofKey(access().key(exchange.context(), key)));
    Updated updated =
        services.change(
            exchange, dryRun, context -> access().updateKey(context, key, change, precondition));
    Key response = Key.of(updated, access().missingNamespaces(updated.record()));
    return dryRun ? HttpResponse.ok(response) : withEtag(response, updated.record());
  }

  private static HttpResponse<Key> withEtag(Key response, ApiKeyRecord key) {
    return HttpResponse.ok(response)
        .header(HttpHeaders.ETAG, Preconditions.tag(Fingerprints.ofKey(key)));
  }

  /**
   * Revoke an API key.
   *
   * @param dryRun whether to only check the request
   */
  @Delete("/{id}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.KEYS)
  @Errors({Code.KEY_NOT_FOUND, Code.LAST_ROOT_KEY})
  @Irreversible("a revoked key never works again")
  RevokedKey revokeKey(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    return services.change(
        exchange, dryRun, context -> RevokedKey.of(access().revokeKey(context, id(id))));
  }

  /**
   * Rotate an API key's secret.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{id}/rotate")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.KEYS)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @MayReplay
  @Errors({Code.KEY_NOT_FOUND, Code.KEY_EXPIRED, Code.LAST_ROOT_KEY, Code.IDEMPOTENCY_KEY_REUSED})
  @Irreversible("the former secret stops working after the overlap, or at once without one")
  HttpResponse<Key> rotateKey(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body RotateRequest body) {
    Duration overlap = DurationText.duration(body.overlap()).orElse(Duration.ZERO);
    String once = idempotencyKey(exchange);
    Issued issued =
        services.change(
            exchange, dryRun, context -> access().rotateKey(context, id(id), overlap, once));
    Key key = dryRun ? described(issued.record()) : Key.withSecret(issued);
    return marked(HttpResponse.ok(key), issued);
  }

  private static @Nullable String idempotencyKey(Exchange exchange) {
    Idempotency.ByKey key = IdempotencyKey.of(exchange.getHeaders().getAll(IdempotencyKey.NAME));
    return key == null ? null : key.key();
  }

  private static HttpResponse<Key> marked(MutableHttpResponse<Key> response, Issued issued) {
    return issued.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }

  private Key described(ApiKeyRecord key) {
    return Key.of(key, access().hasExpired(key));
  }

  private AccessControlService access() {
    return services.open().access();
  }

  private static AccessKeyId id(String text) {
    if (!AccessKeyId.isValid(text)) {
      throw HttpProblems.invalid(
          "id",
          "is not the id of a key: %d characters of a-z and 0-9, the ones between tmk_ and _"
              .formatted(AccessKeyId.LENGTH));
    }
    return new AccessKeyId(text);
  }
}
