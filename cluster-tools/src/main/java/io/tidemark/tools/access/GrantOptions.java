package io.tidemark.tools.access;

import io.tidemark.http.api.access.RoleGrant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts between grants and their form on the command line. */
final class GrantOptions {

  private GrantOptions() {}

  /** Returns one grant per role, each for the same namespaces. */
  static List<RoleGrant> grants(List<String> roles, List<String> namespaces) {
    List<String> patterns = namespaces.isEmpty() ? null : stripped(namespaces);
    return stripped(roles).stream().map(role -> new RoleGrant(role, patterns)).toList();
  }

  /** Removes the spaces around the items of a comma-separated option. */
  static List<String> stripped(List<String> items) {
    return items.stream().map(String::strip).toList();
  }

  /** Formats grants as a cell, such as {@code issuer:orders* monitor}. */
  static String cell(@Nullable List<RoleGrant> grants) {
    return grants == null
        ? ""
        : grants.stream().map(GrantOptions::text).collect(Collectors.joining(" "));
  }

  private static String text(RoleGrant grant) {
    List<String> names = grant.namespaces();
    return names == null || names.equals(List.of("*"))
        ? grant.role()
        : grant.role() + ":" + String.join(",", names);
  }
}
