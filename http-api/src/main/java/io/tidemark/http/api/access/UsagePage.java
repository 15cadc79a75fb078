package io.tidemark.http.api.access;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The usage of some of the cluster's tenants.
 *
 * @param tenants ordered by name
 * @param nextPageToken the {@code page_token} of the next page; null on the last one
 */
public record UsagePage(List<TenantUsage> tenants, @Nullable String nextPageToken)
    implements Page<TenantUsage> {
  @Override
  public List<TenantUsage> items() {
    return tenants;
  }
}
