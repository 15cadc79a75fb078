package io.tidemark.http.resource.definition;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.http.api.definition.DefinitionPage;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.tenant.DefinedObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/definitions}: the settings of a cluster that a file can hold. */
@Controller(value = "/v1/definitions", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class DefinitionsResource {

  private final Services services;

  DefinitionsResource(Services services) {
    this.services = services;
  }

  /**
   * List the definitions of all tenants, token issuers and namespaces.
   *
   * <p>It omits the keys that Redis clients created, and the namespace {@code default} while that
   * has its original rule.
   *
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.CONFIG_READ)
  @Errors({Code.PAGE_TOKEN_INVALID, Code.UNKNOWN_FEATURE})
  DefinitionPage listDefinitions(
      Exchange exchange, @QueryValue("page_token") @Nullable String pageToken) {
    DefinedObjects page =
        services
            .open()
            .tenants()
            .definedObjects(exchange.context(), Optional.ofNullable(pageToken));
    List<Definition> all = new ArrayList<>();
    page.tenants()
        .forEach(each ->
            all.add(
                of(
                    ObjectType.TENANT,
                    each.name(),
                    each.name().value(),
                    DefinitionFields.of(each))));
    for (TokenIssuerRecord each : page.tokenIssuers()) {
      all.add(
          of(
              ObjectType.TOKEN_ISSUER,
              each.tenant(),
              each.name().value(),
              DefinitionFields.of(each)));
    }
    page.namespaces()
        .forEach(each ->
            all.add(
                of(
                    ObjectType.NAMESPACE,
                    each.tenant(),
                    each.name().value(),
                    DefinitionFields.of(each))));
    return new DefinitionPage(all, page.nextPageToken().orElse(null));
  }

  private static Definition of(
      ObjectType type, TenantId tenant, String name, Map<String, Object> fields) {
    return new Definition(ApiNames.of(type), tenant.value(), name, fields);
  }
}
