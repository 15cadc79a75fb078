package io.tidemark.tools.access;

import io.tidemark.http.api.Page;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Prints a list whose items may have {@code warnings}. Warnings appear below a table and inline in
 * JSON. With plain output they go to standard error, because scripts rely on the columns.
 */
final class WarnedList {

  private WarnedList() {}

  /** Works like {@link Pages#print}. A warning is labeled with the first cell of its row. */
  static <T, P extends Page<T>> int print(
      CommandSpec spec,
      ClientOptions client,
      String path,
      Class<P> type,
      List<String> header,
      Function<T, List<String>> row,
      Function<T, @Nullable List<String>> warningsOf) {
    StringBuilder warnings = new StringBuilder();
    Function<T, List<String>> collecting =
        item -> {
          List<String> cells = row.apply(item);
          List<String> texts = warningsOf.apply(item);
          if (texts != null) {
            for (String text : Pages.cells(texts.toArray())) {
              warnings.append("warning: %s: %s".formatted(cells.getFirst(), text)).append('\n');
            }
          }
          return cells;
        };
    int exit =
        Pages.print(spec, client, path, type, header, collecting, page -> warnings.toString());
    if (client.output() == ClientOptions.Output.PLAIN) {
      PrintWriter err = spec.commandLine().getErr();
      err.print(warnings);
      err.flush();
    }
    return exit;
  }
}
