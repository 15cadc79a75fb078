package io.tidemark.tools.tenant;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The HTTP paths of tenants. */
final class TenantPath {

  static final String ALL = "/v1/tenants";

  private TenantPath() {}

  /** Returns a tenant's path. The name is escaped here and validated by the server. */
  static String of(String name) {
    return ALL + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
