package io.tidemark.core.namespace;

import io.tidemark.access.NamePattern;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.Optional;

/**
 * Selects namespaces in a restore: {@code [TENANT/]NAME}, where both parts may end in {@code *}.
 */
public record NamespacePattern(NamePattern tenant, NamePattern name) {

  /** Parses a pattern. Without a tenant, it selects namespaces of the default tenant. */
  public static Optional<NamespacePattern> parse(String text) {
    int slash = text.indexOf('/');
    String tenant = slash < 0 ? TenantId.DEFAULT.value() : text.substring(0, slash);
    String name = text.substring(slash + 1);
    return NamePattern.isValid(tenant) && NamePattern.isValid(name)
        ? Optional.of(new NamespacePattern(new NamePattern(tenant), new NamePattern(name)))
        : Optional.empty();
  }

  public boolean matches(NamespaceKey namespace) {
    return tenant.matches(namespace.tenant().value()) && name.matches(namespace.name().value());
  }

  @Override
  public String toString() {
    return tenant.text().equals(TenantId.DEFAULT.value()) ? name.text() : tenant + "/" + name;
  }
}
