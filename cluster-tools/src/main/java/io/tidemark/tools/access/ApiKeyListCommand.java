package io.tidemark.tools.access;

import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.KeyPage;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the keys of a tenant. */
@Command(
    name = "list",
    description = "List valid and expired keys, without their secrets.",
    footer = {"", "Example:", "  tidemark key list"})
final class ApiKeyListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of("ID", "MAY", "DESCRIPTION", "CREATED", "EXPIRES", "LAST USED");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return WarnedList.print(
        spec,
        client,
        "/v1/keys",
        KeyPage.class,
        HEADER,
        ApiKeyListCommand::row,
        ApiKeyListCommand::warnings);
  }

  private static @Nullable List<String> warnings(Key key) {
    return Boolean.TRUE.equals(key.expired())
        ? List.of("has expired, and can only be revoked")
        : key.warnings();
  }

  private static List<String> row(Key key) {
    List<String> cells =
        new ArrayList<>(
            Pages.cells(
                key.id(), key.description(), key.createdAt(), key.expiresAt(), key.lastUsed()));
    cells.add(HEADER.indexOf("MAY"), GrantOptions.cell(key.grants()));
    return cells;
  }
}
