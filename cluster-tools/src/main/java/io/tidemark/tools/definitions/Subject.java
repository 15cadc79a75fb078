package io.tidemark.tools.definitions;

import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.http.json.ApiNames;

/**
 * Identifies a tenant, a namespace or a token issuer.
 *
 * @param scope the tenant of a namespace; empty for the others, whose names are unique in a cluster
 */
record Subject(ObjectType type, String scope, String name) {

  static Subject of(Definition definition) {
    ObjectType type =
        ApiNames.find(ObjectType.class, definition.type())
            .orElseThrow(() ->
                new IllegalStateException(
                    "this release doesn't know a %s; use the cluster's release"
                        .formatted(definition.type())));
    return new Subject(
        type, type == ObjectType.NAMESPACE ? definition.tenant() : "", definition.name());
  }

  String path() {
    return switch (type) {
      case TENANT -> "/v1/tenants/" + name;
      case TOKEN_ISSUER -> "/v1/token-issuers/" + name;
      case NAMESPACE -> "/v1/namespaces/" + name;
    };
  }

  @Override
  public String toString() {
    return switch (type) {
      case TENANT -> "tenant " + name;
      case TOKEN_ISSUER -> "token issuer " + name;
      case NAMESPACE -> "namespace " + scope + "/" + name;
    };
  }
}
