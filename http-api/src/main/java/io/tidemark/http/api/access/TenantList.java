package io.tidemark.http.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tenants of the cluster.
 *
 * @param tenants ordered by name
 * @param nextPageToken the {@code page_token} of the next page; absent on the last one
 */
@Schema(name = "Tenants")
public record TenantList(
    List<Tenant> tenants, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextPageToken)
    implements Page<Tenant> {
  @Override
  public List<Tenant> items() {
    return tenants;
  }
}
