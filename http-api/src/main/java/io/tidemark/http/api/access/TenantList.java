package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.Page;
import java.util.List;

/**
 * The tenants of the cluster.
 *
 * @param tenants all tenants
 */
@Schema(name = "Tenants")
public record TenantList(List<Tenant> tenants) implements Page<Tenant> {
  @Override
  public List<Tenant> items() {
    return tenants;
  }
}
