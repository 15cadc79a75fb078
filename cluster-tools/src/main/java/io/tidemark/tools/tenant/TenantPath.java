package io.tidemark.tools.tenant;

import io.tidemark.tools.client.UrlEncoding;

/** The HTTP paths of tenants. */
final class TenantPath {

  static final String ALL = "/v1/tenants";

  private TenantPath() {}

  /** Returns a tenant's path. The name is escaped here and validated by the server. */
  static String of(String name) {
    return ALL + "/" + UrlEncoding.pathSegment(name);
  }
}
