package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the roles that {@code docs/reference/permissions.md} lists for each route. Run it with
 * {@code -Dgolden.write=true} to regenerate the table.
 */
final class PermissionsPageTest extends SharedServer {

  private static final Path PAGE = Path.of("../docs/reference/permissions.md");
  private static final boolean WRITE = Boolean.getBoolean("golden.write");

  private static final List<Role> ROLES =
      List.of(
          Role.ISSUER,
          Role.READER,
          Role.ADMIN,
          Role.AUDITOR,
          Role.CLUSTER_AUDITOR,
          Role.BACKUP,
          Role.MONITOR,
          Role.OPERATOR,
          Role.ROOT);

  @Test
  void theTableMatchesTheServer() throws Exception {
    List<String> rows = new ArrayList<>();
    rows.add("| call | no key | " + String.join(" | ", ROLES.stream().map(Role::word).toList()));
    rows.add("| ---" + " | :-:".repeat(ROLES.size() + 1));
    for (Role role : ROLES) {
      Grants grants = new Grants(List.of(new Grant(role)));
      server.node.keys.create(role.word(), TenantId.DEFAULT, grants);
    }
    for (String route : AccessTest.ROUTES) {
      StringBuilder row = new StringBuilder("| `%s` | ".formatted(route.replace("{+", "{")));
      row.append(mark(route, "none"));
      for (Role role : ROLES) {
        row.append(" | ").append(mark(route, role.word()));
      }
      rows.add(row.toString());
    }
    String table = String.join(" |\n", rows) + " |\n";
    String page = Files.readString(PAGE);
    String text = page.substring(0, page.indexOf("| call |"));
    if (WRITE) {
      Files.writeString(PAGE, text + table);
    }
    assertEquals(text + table, page, "if this is meant, write it with -Dgolden.write=true");
  }

  /** Returns the table cell for whether a request with this key is allowed. */
  private static String mark(String route, String key) throws Exception {
    String path =
        route
            .substring(route.indexOf(' ') + 1)
            .replace("{tenant}/usage", "default/usage")
            .replaceAll("\\{[^}]*}", "x1");
    String method = route.substring(0, route.indexOf(' '));
    Reply reply =
        key.equals("none")
            ? server.send(method, path, BodyPublishers.noBody())
            : server.send(method, path, BodyPublishers.noBody(), "Authorization", "Bearer " + key);
    String code = reply.body().startsWith("{") ? reply.json().path("code").asText() : "";
    return code.equals("credentials_required") || code.equals("not_allowed") ? "" : "x";
  }
}
