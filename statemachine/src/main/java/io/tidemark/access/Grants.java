package io.tidemark.access;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The grants of one principal. They apply within its tenant; {@link #inOtherTenants} says which
 * apply elsewhere.
 *
 * @param list at most {@link #COUNT_MAX} grants; an empty list allows nothing
 */
public record Grants(List<Grant> list) {

  /** The maximum number of grants of a principal. */
  public static final int COUNT_MAX = 16;

  /** Allows nothing. */
  public static final Grants NONE = new Grants(List.of());

  /** Allows everything. */
  public static final Grants ROOT = new Grants(List.of(new Grant(Role.ROOT)));

  public Grants {
    list = List.copyOf(list);
    if (list.size() > COUNT_MAX) {
      throw new IllegalArgumentException(
          "a principal has up to %d grants, not %d".formatted(COUNT_MAX, list.size()));
    }
  }

  /**
   * Returns whether the permission is granted.
   *
   * @param namespace the namespace to check; null to accept any namespace, as when listing them
   */
  public boolean allow(Permission permission, @Nullable String namespace) {
    for (Grant grant : list) {
      if (grant.allows(permission, namespace)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the namespaces in which one of the permissions is granted. */
  public List<NamePattern> namespaces(Permission... anyOf) {
    return list.stream()
        .filter(grant -> Stream.of(anyOf).anyMatch(each -> grant.allows(each, (String) null)))
        .flatMap(grant -> grant.namespaces().stream())
        .distinct()
        .toList();
  }

  /** Returns the first grant that allows the permission. */
  public Optional<Grant> by(Permission permission, @Nullable String namespace) {
    return list.stream().filter(grant -> grant.allows(permission, namespace)).findFirst();
  }

  /**
   * Returns whether these grants include all that the others allow, so the holder may delegate
   * them.
   */
  public boolean cover(Grants others) {
    return others.list.stream().allMatch(this::covers);
  }

  /** Returns whether these grants allow everything in every tenant. */
  public boolean isRoot() {
    return allow(Permission.ROOT, null);
  }

  /** Returns the grants that also apply outside the principal's own tenant. */
  public Grants inOtherTenants() {
    return isRoot()
        ? this
        : new Grants(
            list.stream()
                .filter(grant -> grant.allows(Permission.CONFIG_READ, (String) null))
                .toList());
  }

  private boolean covers(Grant other) {
    return other.role().permissions().stream()
        .allMatch(permission ->
            other.namespaces().stream()
                .allMatch(wanted -> list.stream().anyMatch(own -> own.allows(permission, wanted))));
  }
}
