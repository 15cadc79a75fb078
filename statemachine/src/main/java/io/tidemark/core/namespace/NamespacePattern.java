package io.tidemark.core.namespace;

import io.tidemark.access.NamePattern;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.Optional;

/**
 * Selects namespaces in a restore: {@code [TENANT/]NAME}, where both parts may end in {@code *}.
 */
public record NamespacePattern(NamePattern tenant, NamePattern name) {

  /** Matches every namespace of every tenant. */
  public static final NamespacePattern ALL = new NamespacePattern(NamePattern.ANY, NamePattern.ANY);

  /** Returns the pattern that matches only this namespace. */
  public static NamespacePattern of(NamespaceKey namespace) {
    return new NamespacePattern(
        new NamePattern(namespace.tenant().value()), new NamePattern(namespace.name().value()));
  }

  /** Parses a pattern. Without a tenant, it selects namespaces of the default tenant. */
  public static Optional<NamespacePattern> parse(String text) {
    return parse(text, TenantId.DEFAULT);
  }

  /** Parses a pattern. Without a tenant, it selects namespaces of the given one. */
  public static Optional<NamespacePattern> parse(String text, TenantId implied) {
    int slash = text.indexOf('/');
    String tenant = slash < 0 ? implied.value() : text.substring(0, slash);
    String name = text.substring(slash + 1);
    return NamePattern.isValid(tenant) && NamePattern.isValid(name)
        ? Optional.of(new NamespacePattern(new NamePattern(tenant), new NamePattern(name)))
        : Optional.empty();
  }

  public boolean matches(NamespaceKey namespace) {
    return tenant.matches(namespace.tenant().value()) && name.matches(namespace.name().value());
  }

  /** Returns whether this pattern matches every namespace that the other one matches. */
  public boolean covers(NamespacePattern other) {
    return tenant.covers(other.tenant) && name.covers(other.name);
  }

  /** Returns the pattern of the namespaces that both match; empty if there are none. */
  Optional<NamespacePattern> intersect(NamespacePattern other) {
    return narrower(tenant, other.tenant)
        .flatMap(tenants ->
            narrower(name, other.name).map(names -> new NamespacePattern(tenants, names)));
  }

  /** Two prefixes are either nested or disjoint. */
  private static Optional<NamePattern> narrower(NamePattern one, NamePattern other) {
    return one.covers(other) ? Optional.of(other) : Optional.of(one).filter(other::covers);
  }

  @Override
  public String toString() {
    return tenant.text().equals(TenantId.DEFAULT.value()) ? name.text() : tenant + "/" + name;
  }
}
