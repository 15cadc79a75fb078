package io.tidemark.tools.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Prints a list whose items may have {@code warnings}. Warnings appear below a table and inline in
 * JSON. With plain output they go to standard error, because scripts rely on the columns.
 */
final class WarnedList {

  private WarnedList() {}

  /** Works like {@link Pages#print}. A warning is labeled with the first cell of its row. */
  static int print(
      CommandSpec spec,
      ClientOptions client,
      String path,
      String name,
      List<String> header,
      Function<JsonNode, List<String>> row)
      throws JsonProcessingException {
    StringBuilder warnings = new StringBuilder();
    Function<JsonNode, List<String>> collecting =
        item -> {
          List<String> cells = row.apply(item);
          for (JsonNode warning : item.path("warnings")) {
            warnings.append("warning: %s: %s".formatted(cells.getFirst(), Pages.cell(warning)));
            warnings.append('\n');
          }
          return cells;
        };
    int exit =
        Pages.print(spec, client, path, name, header, collecting, page -> warnings.toString());
    if (client.output() == ClientOptions.Output.PLAIN) {
      PrintWriter err = spec.commandLine().getErr();
      err.print(warnings);
      err.flush();
    }
    return exit;
  }
}
