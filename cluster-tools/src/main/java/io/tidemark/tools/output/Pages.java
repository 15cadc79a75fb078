package io.tidemark.tools.output;

import io.tidemark.http.api.Page;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.UrlEncoding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Fetches and prints a paginated list. */
public final class Pages {

  private Pages() {}

  /**
   * Prints all pages and returns the exit code.
   *
   * @param path the list's path, optionally with a query
   * @param row maps an item to its cells, one per header column
   */
  public static <T, P extends Page<T>> int print(
      CommandSpec spec,
      ClientOptions client,
      String path,
      Class<P> type,
      List<String> header,
      Function<T, List<String>> row) {
    return print(spec, client, path, type, header, row, _ -> "");
  }

  /** Prints all pages, and sorts the table. Other outputs keep the order of the pages. */
  public static <T, P extends Page<T>> int printSorted(
      CommandSpec spec,
      ClientOptions client,
      String path,
      Class<P> type,
      List<String> header,
      Function<T, List<String>> row,
      Comparator<T> order) {
    return print(spec, client, path, type, header, row, _ -> "", order);
  }

  /**
   * Prints all pages, with a summary below the table. JSON output is the last page, with the items
   * of all pages.
   *
   * @param summary builds the summary from the last page
   */
  public static <T, P extends Page<T>> int print(
      CommandSpec spec,
      ClientOptions client,
      String path,
      Class<P> type,
      List<String> header,
      Function<T, List<String>> row,
      Function<P, String> summary) {
    return print(spec, client, path, type, header, row, summary, (_, _) -> 0);
  }

  private static <T, P extends Page<T>> int print(
      CommandSpec spec,
      ClientOptions client,
      String path,
      Class<P> type,
      List<String> header,
      Function<T, List<String>> row,
      Function<P, String> summary,
      Comparator<T> order) {
    String itemsField =
        Stream.of(type.getRecordComponents())
            .filter(component -> component.getType() == List.class)
            .map(component -> ApiJson.fieldName(component.getName()))
            .findFirst()
            .orElseThrow();
    // JSON output keeps the fields that this release doesn't know.
    ArrayNode items = ApiJson.MAPPER.createArrayNode();
    List<T> all = new ArrayList<>();
    JsonNode json;
    P page;
    String token = null;
    do {
      ApiResult result = client.call(request(path, token));
      if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
        return CommandOutput.print(spec, result);
      }
      json = ApiJson.MAPPER.readTree(response.text());
      page = response.as(type);
      if (client.output() == ClientOptions.Output.JSON) {
        json.path(itemsField).forEach(items::add);
      } else {
        all.addAll(page.items());
      }
      token = page.nextPageToken();
    } while (token != null);
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> whole(json, itemsField, items).toString();
          case TABLE ->
              Columns.aligned(header, all.stream().sorted(order).map(row).toList())
                  + summary.apply(page);
          case PLAIN -> Columns.tabbed(all.stream().map(row).toList());
        });
    return ExitCode.OK.code();
  }

  /**
   * Returns values as the cells of a row. A null or empty value prints as {@link Columns#NOTHING}.
   */
  public static List<String> cells(@Nullable Object... values) {
    List<String> cells = new ArrayList<>();
    for (Object value : values) {
      String text = value == null ? "" : value.toString();
      cells.add(text.isEmpty() ? Columns.NOTHING : text.replaceAll("\\s", " "));
    }
    return cells;
  }

  private static JsonNode whole(JsonNode page, String name, ArrayNode items) {
    ObjectNode whole = page.deepCopy().asObject();
    whole.remove("next_page_token");
    return whole.set(name, items);
  }

  /** Returns the path with a query parameter added, unless its value is null. */
  public static String withParameter(String path, String name, @Nullable String value) {
    return value == null
        ? path
        : path + (path.contains("?") ? "&" : "?") + name + "=" + UrlEncoding.queryValue(value);
  }

  /** Returns the request for a page; the first one has no token. The path may set the size. */
  static ApiCall request(String path, @Nullable String token) {
    String sized = path.matches(".*[?&]limit=.*") ? path : withParameter(path, "limit", "1000");
    return ApiCall.get(withParameter(sized, "page_token", token));
  }
}
