package io.tidemark.http.resource.namespace;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.namespace.NamespacePage;
import io.tidemark.http.api.namespace.Preview;
import io.tidemark.http.api.namespace.RuleRequest;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.http.resource.definition.ChangePlans;
import io.tidemark.http.resource.definition.Planned;
import io.tidemark.node.log.Assumption;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.MergedRule;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.namespace.PreviewService;
import io.tidemark.node.namespace.Safeguard;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/namespaces}: reads and changes ID rules. A rule is taken as raw bytes, because its
 * errors have their own code and a patch must be merged first.
 */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class NamespacesResource {

  private static final String ETAG = "The generation, for `If-Match`";

  private final Services services;

  NamespacesResource(Services services) {
    this.services = services;
  }

  /**
   * List namespaces.
   *
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   * @param consistency the read consistency; {@code local} reads this node's applied state
   * @param search list only the namespaces whose name contains this text, ignoring case
   * @param deleted whether to list the deleted namespaces instead, with their last rules
   * @param ending list only those whose end is in sight, the nearest first, on a single page
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(value = Permission.READ, or = Permission.CONFIG_READ)
  @Errors(Code.PAGE_TOKEN_INVALID)
  NamespacePage listNamespaces(
      Exchange exchange,
      @QueryValue(defaultValue = "100") @Min(1) @Max(NamespaceReadService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken,
      @QueryValue(defaultValue = "linearizable") Consistency consistency,
      @QueryValue @Nullable String search,
      @QueryValue(defaultValue = "false") boolean deleted,
      @QueryValue(defaultValue = "false") boolean ending) {
    if (ending && pageToken != null) {
      throw ProblemException.invalidPageToken(pageToken);
    }
    String part = Objects.requireNonNullElse(search, "");
    NamespaceReadService.Page page =
        ending && !deleted
            ? reads().listEnding(exchange.context(), limit, consistency, part)
            : reads()
                .list(
                    exchange.context(),
                    limit,
                    Optional.ofNullable(pageToken),
                    consistency,
                    part,
                    deleted);
    return new NamespacePage(
        page.namespaces().stream().map(Namespace::of).toList(), page.nextPageToken().orElse(null));
  }

  /**
   * Get a namespace's rule and status.
   *
   * @param consistency the read consistency; {@code local} reads this node's applied state
   */
  @Get("/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.CONFIG_READ)
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @Errors(Code.NAMESPACE_NOT_FOUND)
  HttpResponse<Namespace> getNamespace(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(defaultValue = "linearizable") Consistency consistency) {
    Listed listed = reads().get(exchange.context(), Requests.namespace(name), consistency);
    return withEtag(HttpStatus.OK, Namespace.of(listed));
  }

  /**
   * Create or replace a namespace's rule. Omitted fields take their defaults, except {@code start},
   * {@code max}, {@code max_length}, {@code allowed_series}, {@code chronological}, {@code workers}
   * and {@code closed_through}. Those stay, also after a deletion. Null clears each of them but
   * {@code closed_through}. The body may be the response to a GET, whose status is ignored.
   *
   * @param dryRun whether to return the response of the change, and change nothing
   * @param immediateRetention whether a shorter retention takes effect at once, not after seven
   *     days
   * @param spelling the new Redis key that the namespace is for. Issuer nodes send this
   * @param replace whether the body is the whole definition. Of the omitted fields, only {@code
   *     closed_through} then stays. A status and {@code never_issued} are refused
   * @param plannedTenant for a dry run, in place of {@code tenant}: a tenant that is assumed to
   *     exist, and to have room for the namespace
   */
  @Put("/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(
      value = Permission.MANAGE,
      or = {Permission.CREATE, Permission.CONFIG_WRITE},
      dryRun = Permission.CONFIG_READ)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @RequestBody(content = @Content(schema = @Schema(implementation = RuleRequest.class)))
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @MayCreate
  @Errors({
    Code.RULE_FROZEN,
    Code.BOOKS_CLOSED,
    Code.TRANSACTIONS_OPEN,
    Code.PRECONDITION_FAILED,
    Code.RULE_INVALID,
    Code.STATE_FULL
  })
  HttpResponse<Namespace> putNamespace(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @QueryValue(value = "immediate_retention", defaultValue = "false") boolean immediateRetention,
      @QueryValue @Nullable String spelling,
      @QueryValue(defaultValue = "false") boolean replace,
      @QueryValue("planned_tenant") @Nullable String plannedTenant,
      @Body byte[] body) {
    NamespaceName namespace = Requests.namespace(name);
    if (spelling != null && KeySpelling.isValid(spelling)) {
      // The response tells whether the folded name exists, and how it is spelled.
      services.require(exchange, Permission.CREATE, new KeySpelling(spelling).folded());
    }
    var options =
        new NamespaceService.Options(
            dryRun,
            immediateRetention,
            RuleParser.omitted(Requests.fields(body), replace),
            Objects.requireNonNullElse(spelling, ""));
    TenantId planned = Planned.tenant(plannedTenant, dryRun).orElse(null);
    if (planned == null) {
      return put(exchange, changes(), namespace, options, replace, body);
    }
    Exchange inPlanned = exchange.withContext(Planned.in(exchange.context(), planned));
    NamespaceService assuming =
        namespaces().assuming(Assumption.ofTenant(exchange.context(), planned));
    return put(
        inPlanned, new NamespaceChanges(assuming, reads()), namespace, options, replace, body);
  }

  private HttpResponse<Namespace> put(
      Exchange exchange,
      NamespaceChanges changes,
      NamespaceName namespace,
      NamespaceService.Options options,
      boolean replace,
      byte[] body) {
    JsonFields fields = Requests.fields(body);
    Grants grants = exchange.context().caller().grants();
    boolean onlyCounters =
        grants.allow(Permission.CREATE, namespace.value())
            && !grants.allow(Permission.MANAGE, namespace.value())
            && !exchange.context().caller().mayConfigure(options.dryRun());
    if (!fields.has("kind")) {
      if (onlyCounters) {
        services.require(exchange, Permission.MANAGE, namespace);
      }
      if (JsonFields.isAbsent(body)) {
        // An empty file or variable would otherwise fix the name's kind for good.
        throw HttpProblems.invalid(
            "body", "is empty; send a rule such as {\"kind\":\"sequence\"}, or {} for UUIDs");
      }
      return changed(
          exchange,
          options,
          changes.revise(
              exchange,
              namespace,
              options,
              stored -> NamespaceBody.withoutKind(namespace, stored, Requests.fields(body))));
    }
    if (replace) {
      fields.forbid(
          "never_issued",
          "is not part of a definition; after a restore, state it once for the namespace that needs"
              + " it");
    }
    ReturnedRule returned = replace ? ReturnedRule.NONE : ReturnedRule.takeFrom(fields);
    NamespaceBody parsed = RuleParser.parse(namespace, fields);
    Precondition precondition = changes.precondition(exchange, namespace);
    if (onlyCounters) {
      if (parsed.isPlainCounter(options.omitted())
          && changes.onlyCreates(exchange, namespace, precondition)) {
        precondition = new Precondition.Absent();
      } else {
        services.require(exchange, Permission.MANAGE, namespace);
      }
    }
    Change change = changes.put(exchange, namespace, parsed, precondition, options);
    return changed(exchange, options, returned.withWarning(change));
  }

  /**
   * Update fields of a namespace's rule. Omitted fields are unchanged; null restores the default
   * (RFC 7396).
   *
   * @param dryRun whether to return the response of the change, and change nothing
   * @param immediateRetention whether a shorter retention takes effect at once, not after seven
   *     days
   */
  @Patch("/{name}")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(
      value = Permission.MANAGE,
      or = Permission.CONFIG_WRITE,
      dryRun = Permission.CONFIG_READ)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @RequestBody(content = @Content(schema = @Schema(implementation = RuleRequest.class)))
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.RULE_FROZEN,
    Code.BOOKS_CLOSED,
    Code.TRANSACTIONS_OPEN,
    Code.PRECONDITION_FAILED,
    Code.RULE_INVALID
  })
  HttpResponse<Namespace> patchNamespace(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @QueryValue(value = "immediate_retention", defaultValue = "false") boolean immediateRetention,
      @Body byte[] body) {
    var options = new NamespaceService.Options(dryRun, immediateRetention);
    NamespaceName namespace = Requests.namespace(name);
    return changed(
        exchange,
        options,
        changes()
            .revise(
                exchange,
                namespace,
                options,
                stored -> NamespaceBody.patched(namespace, stored, body)));
  }

  /**
   * Delete a namespace. If recreated under the same name, it continues above its high-water marks.
   */
  @Delete("/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Honours({Guard.IF_MATCH, Guard.IF_NONE_MATCH})
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.NAMESPACE_PROTECTED,
    Code.TRANSACTIONS_OPEN,
    Code.PRECONDITION_FAILED
  })
  Deleted deleteNamespace(Exchange exchange, @PathVariable String name) {
    NamespaceName namespace = Requests.namespace(name);
    Precondition precondition = changes().precondition(exchange, namespace);
    Change change = namespaces().delete(exchange.context(), namespace, precondition);
    Namespace deleted = Namespace.of(change, null);
    return new Deleted(
        name,
        true,
        deleted.inForceOn(),
        deleted.stillHolding(),
        Namespace.ruleFields(change.namespace()));
  }

  /**
   * Undelete a namespace. It returns with its rule, counters and documents. If it isn't deleted,
   * nothing changes.
   */
  @Post("/{name}/undelete")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @EmptyBody
  @ApiResponse(
      responseCode = "200",
      headers = @Header(name = "ETag", description = ETAG, schema = @Schema(type = "string")))
  @Errors(Code.NAMESPACE_NOT_FOUND)
  HttpResponse<Namespace> undeleteNamespace(Exchange exchange, @PathVariable String name) {
    Change change = namespaces().undelete(exchange.context(), Requests.namespace(name));
    return withEtag(HttpStatus.OK, Namespace.of(change, null));
  }

  /**
   * Preview upcoming IDs. Uses the rule in the body as a PUT would store it, or the namespace's
   * rule if there is no body. A body with only {@code closed_through} checks whether the books can
   * be closed.
   *
   * @param series the series to preview, by default an example; also accepted in the body
   * @param date the document date, such as 2026-11-30, by default today; also accepted in the body
   */
  @Post("/{name}/preview")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.READ)
  @RequestBody(content = @Content(schema = @Schema(implementation = RuleRequest.class)))
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.RULE_FROZEN,
    Code.RULE_INVALID,
    Code.SERIES_INVALID,
    Code.TRANSACTIONS_OPEN,
    Code.BOOKS_CLOSED
  })
  Preview previewIds(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String series,
      @QueryValue @Nullable String date,
      @Body byte[] body) {
    NamespaceName namespace = Requests.namespace(name);
    JsonFields fields = Requests.fields(body);
    String chosenSeries = option(fields, "series", series).orElse(null);
    Optional<String> dateText = option(fields, "date", date);
    DocumentDate chosenDate = dateText.flatMap(DocumentDate::parse).orElse(null);
    if (dateText.isPresent() && chosenDate == null) {
      throw HttpProblems.invalid("date", "must be a date such as 2026-11-30 or 2026-11-30T15");
    }
    Optional<NamespaceBody> parsed =
        fields.isEmpty() ? Optional.empty() : Optional.of(previewed(exchange, namespace, fields));
    boolean neverIssued = parsed.map(NamespaceBody::neverIssued).orElse(false);
    PreviewService.Preview preview =
        previews()
            .preview(
                exchange.context(),
                namespace,
                parsed.map(NamespaceBody::rule),
                neverIssued,
                chosenSeries,
                chosenDate);
    List<String> warnings = new ArrayList<>(preview.warnings());
    parsed
        .flatMap(rule -> changes().previewWarning(exchange, namespace, rule))
        .ifPresent(warnings::addFirst);
    return new Preview(name, preview.period().orElse(null), preview.examples(), warnings);
  }

  private NamespaceBody previewed(Exchange exchange, NamespaceName name, JsonFields fields) {
    var _ = ReturnedRule.takeFrom(fields);
    Optional<String> through = fields.text("closed_through");
    boolean alone = fields.isEmpty();
    through.ifPresent(day -> fields.addText("closed_through", day));
    Set<Safeguard> omitted = RuleParser.omitted(fields, false);
    NamespaceBody body = RuleParser.parse(name, fields);
    if (!alone) {
      MergedRule merged = previews().merged(exchange.context(), name, body.rule(), omitted);
      return new NamespaceBody(merged.rule(), body.neverIssued());
    }
    Listed stored = reads().get(exchange.context(), name, Consistency.LINEARIZABLE);
    return new NamespaceBody(stored.namespace().rule().withClosing(body.rule().closing()), false);
  }

  /** Consumes a field that may be given in the query or in the body. */
  private static Optional<String> option(JsonFields fields, String name, @Nullable String inQuery) {
    if (inQuery != null) {
      fields.addText(name, inQuery);
    }
    return fields.text(name);
  }

  private NamespaceService namespaces() {
    return services.open().namespaces();
  }

  private NamespaceReadService reads() {
    return services.open().namespaceReads();
  }

  private PreviewService previews() {
    return services.open().previews();
  }

  private NamespaceChanges changes() {
    return new NamespaceChanges(namespaces(), reads());
  }

  private static HttpResponse<Namespace> changed(
      Exchange exchange, NamespaceService.Options options, Change change) {
    HttpStatus status = change.created() ? HttpStatus.CREATED : HttpStatus.OK;
    // The generation of a dry run doesn't exist, so it must not become a precondition.
    return options.dryRun()
        ? HttpResponse.status(status)
            .body(
                Namespace.of(change, ChangePlans.ofNamespace(exchange.context().caller(), change)))
        : withEtag(status, Namespace.of(change, null));
  }

  private static HttpResponse<Namespace> withEtag(HttpStatus status, Namespace namespace) {
    return HttpResponse.status(status)
        .header(HttpHeaders.ETAG, Preconditions.tag(namespace.generation()))
        .body(namespace);
  }
}
