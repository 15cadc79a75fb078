package io.tidemark.http;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the routes that {@code docs/reference/permissions.md} lists for each role, by sending
 * every request with every role. Run it with {@code -Dgolden.write=true} to regenerate the page.
 */
final class PermissionsPageTest extends SharedServer {

  private static final Path PAGE = Path.of("../docs/reference/permissions.md");
  private static final String NO_KEY = "none";
  private static final String INTRODUCTION =
      """
      # Permissions

      <!-- PermissionsPageTest generates this page by sending each request with each role. -->

      These are the [routes](routes.md) that each [role](../operations/security.md#keys) can use while access control is enforced.
      A key that is limited to some namespaces can use them only for those namespaces. Requests for another tenant require `root`, but `cluster-auditor` reads the usage of all, and the `config-` roles apply in all. `config-reader` also makes dry runs of changes to definitions. `counter` can `PUT` only a plain counter that is missing.
      """;

  /** Each role comes after those that it includes. */
  private static final List<Role> ROLES =
      Stream.of(Role.values())
          .sorted(Comparator.comparingInt(role -> role.permissions().size()))
          .toList();

  @Test
  void thePageMatchesTheServer() throws Exception {
    for (Role role : ROLES) {
      server.node.keys.create(role.word(), TenantId.DEFAULT, new Grants(List.of(new Grant(role))));
    }
    Set<String> open = allowedRoutes(NO_KEY);
    Set<String> common = new HashSet<>(AccessTest.ROUTES);
    Map<Role, Set<String>> allowed = new EnumMap<>(Role.class);
    for (Role role : ROLES) {
      Set<String> routes = allowedRoutes(role.word());
      allowed.put(role, routes);
      common.retainAll(routes);
    }
    assertEquals(AccessTest.ROUTES, allowed.get(Role.ROOT), "the page would omit a route");

    StringBuilder page = new StringBuilder(INTRODUCTION);
    page.append("\n## Without a key\n\n").append(list(open, Set.of()));
    page.append("\n## Every role\n\n").append(list(common, open));
    ROLES.forEach(role -> page.append(section(role, allowed, common)));
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(PAGE, page);
    }
    assertEquals(
        page.toString(),
        Files.readString(PAGE),
        "if this is meant, write it with -Dgolden.write=true");
  }

  private static String section(Role role, Map<Role, Set<String>> allowed, Set<String> common) {
    Set<String> inherited = new HashSet<>(common);
    List<String> included = new ArrayList<>();
    for (Role other : ROLES) {
      if (other != role && role.permissions().containsAll(other.permissions())) {
        inherited.addAll(requireNonNull(allowed.get(other)));
        included.add("`" + other.word() + "`");
      }
    }
    String lead =
        included.isEmpty()
            ? ""
            : "This role includes %s. It adds:\n\n".formatted(String.join(", ", included));
    return "\n## `%s`\n\n%s%s"
        .formatted(role.word(), lead, list(requireNonNull(allowed.get(role)), inherited));
  }

  /** Lists routes by path, except for those that the page implies. These must be allowed too. */
  private static String list(Set<String> routes, Set<String> implied) {
    assertEquals(List.of(), implied.stream().filter(route -> !routes.contains(route)).toList());
    return routes.stream()
        .filter(route -> !implied.contains(route))
        .map(route -> route.replace("{+", "{"))
        .sorted(
            Comparator.comparing((String route) -> route.substring(route.indexOf(' ')))
                .thenComparing(Comparator.naturalOrder()))
        .map(route -> "- `" + route + "`\n")
        .collect(Collectors.joining());
  }

  private static Set<String> allowedRoutes(String key) throws Exception {
    Set<String> routes = new HashSet<>();
    for (String route : AccessTest.ROUTES) {
      if (isAllowed(route, key)) {
        routes.add(route);
      }
    }
    return routes;
  }

  private static boolean isAllowed(String route, String key) throws Exception {
    String path =
        route
            .substring(route.indexOf(' ') + 1)
            .replace("{tenant}/usage", "default/usage")
            .replaceAll("\\{[^}]*}", "x1");
    String method = route.substring(0, route.indexOf(' '));
    BodyPublisher body = BodyPublishers.noBody();
    if (route.equals("PUT /v1/namespaces/{name}")) { // Here the permission depends on the rule.
      path += "-" + key;
      body = BodyPublishers.ofString("{\"kind\":\"sequence\"}");
    }
    Reply reply =
        key.equals(NO_KEY)
            ? server.send(method, path, body)
            : server.send(method, path, body, "Authorization", "Bearer " + key);
    String code =
        reply.status() >= 400 && reply.body().startsWith("{")
            ? reply.json().path("code").asString()
            : "";
    return !code.equals("credentials_required") && !code.equals("not_allowed");
  }
}
