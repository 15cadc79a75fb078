package io.tidemark.tools.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the keys of a tenant. */
@Command(
    name = "list",
    description = "List valid and expired keys, without their secrets.",
    footer = {"", "Example:", "  tidemark key list"})
final class KeyListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("ID", "MAY", "DESCRIPTION", "CREATED", "EXPIRES", "LAST USED");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws JsonProcessingException {
    return WarnedList.print(spec, client, "/v1/keys", "keys", HEADER, KeyListCommand::row);
  }

  private static List<String> row(JsonNode key) {
    return List.of(
        Pages.cell(key.path("id")),
        grants(key.path("grants")),
        Pages.cell(key.path("description")),
        Pages.cell(key.path("created_at")),
        Pages.cell(key.path("expires_at")),
        Pages.cell(key.path("last_used")));
  }

  static String grants(JsonNode grants) {
    List<String> texts = new ArrayList<>();
    for (JsonNode grant : grants) {
      List<String> names = new ArrayList<>();
      grant.path("namespaces").forEach(name -> names.add(name.asText()));
      String role = grant.path("role").asText();
      texts.add(
          names.equals(List.of("*")) ? role : "%s:%s".formatted(role, String.join(",", names)));
    }
    return String.join(" ", texts);
  }
}
