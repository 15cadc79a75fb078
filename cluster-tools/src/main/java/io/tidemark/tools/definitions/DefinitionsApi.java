package io.tidemark.tools.definitions;

import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.http.api.definition.DefinitionPage;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.definitions.DefinitionsFile.FileEntry;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The requests that read, plan and write definitions. Thread-safe. */
record DefinitionsApi(ApiClient client) {

  /** Java keeps five idle connections to a server, so more would each cost a handshake. */
  static final int REQUESTS_AT_ONCE = 4;

  /** The fields that the responses to all three kinds of PUT share. */
  record PutResponse(@Nullable ChangePlan plan, @Nullable List<String> warnings) {}

  /**
   * What a dry run assumes of the steps before it.
   *
   * @param tenant whether the object's tenant is created or changed
   * @param newNamespaces how many namespaces a tenant needs room for
   * @param tokenIssuers the token issuers that are stored first, each with its name
   */
  record Assumed(boolean tenant, long newNamespaces, List<Map<String, Object>> tokenIssuers) {
    static final Assumed NOTHING = new Assumed(false, 0, List.of());
  }

  /** Returns the definitions of the cluster, or of one tenant. */
  List<Definition> list(Optional<String> tenant) throws DefinitionsException {
    List<Definition> all = new ArrayList<>();
    String token = null;
    do {
      ApiResult result =
          client.call(ApiCall.get(Pages.withParameter("/v1/definitions", "page_token", token)));
      if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
        throw new DefinitionsException(failureOf(result));
      }
      DefinitionPage page = response.as(DefinitionPage.class);
      all.addAll(page.definitions());
      token = page.nextPageToken();
    } while (token != null);
    return all.stream().filter(each -> tenant.map(each.tenant()::equals).orElse(true)).toList();
  }

  ApiResult dryRun(FileEntry entry, Assumed assumed) {
    String path = path(entry, assumed.tenant()) + "&dry_run=true";
    if (assumed.newNamespaces() > 0) {
      path += "&planned_namespaces=" + assumed.newNamespaces();
    }
    Map<String, @Nullable Object> body = entry.fields().plain();
    if (!assumed.tokenIssuers().isEmpty()) {
      body.put("planned_issuers", assumed.tokenIssuers());
    }
    return client.call(new ApiCall("PUT", path, json(body), "application/json", true));
  }

  /** Makes a change, unless the object has changed since its dry run. */
  ApiResult write(FileEntry entry, ChangePlan plan) {
    ApiCall call = ApiCall.rawMutation("PUT", path(entry, false), json(entry.fields().plain()));
    String etag = plan.etag();
    return client.call(
        etag == null ? call.withHeader("If-None-Match", "*") : call.withHeader("If-Match", etag));
  }

  static Failure failureOf(ApiResult failed) {
    return switch (failed) {
      case ApiResult.Response response -> Failure.of(response);
      case ApiResult.Unreachable unreachable -> Failure.of(unreachable);
      case ApiResult.Unknown unknown -> Failure.of(unknown);
    };
  }

  private static String path(FileEntry entry, boolean plannedTenant) {
    String path = entry.subject().path() + "?replace=true";
    if (plannedTenant) {
      return Pages.withParameter(path, "planned_tenant", entry.tenant());
    }
    return entry.subject().type() == ObjectType.NAMESPACE
        ? Pages.withParameter(path, "tenant", entry.tenant())
        : path;
  }

  private static String json(Object body) {
    return ApiJson.MAPPER.writeValueAsString(body);
  }
}
