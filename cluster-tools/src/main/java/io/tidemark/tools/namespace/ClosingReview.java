package io.tidemark.tools.namespace;

import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.register.GapReport;
import io.tidemark.http.api.transaction.TransactionPage;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** What to look at before closing the books: unexplained numbers and open transactions. */
final class ClosingReview {
  /** How many gaps are listed, and how many transactions of each state. */
  private static final int LISTED_MAX = 20;

  /** A gap report by date reads every document. */
  private static final int REPORT_MILLIS_MAX = 120_000;

  private final ClientOptions client;
  private final String name;
  private final String through;
  private final List<Gap> gaps = new ArrayList<>();
  private final List<String> transactions = new ArrayList<>();
  private long unexplained;
  private boolean moreTransactions;

  ClosingReview(ClientOptions client, String name, String through) {
    this.client = client;
    this.name = name;
    this.through = through;
  }

  /** Returns the result of a request that failed, or null. */
  @Nullable ApiResult read(boolean isSequence) {
    ApiResult failure = isSequence ? readGaps() : null;
    if (failure == null) {
      failure = readTransactions("open");
    }
    return failure == null ? readTransactions("unknown") : failure;
  }

  private @Nullable ApiResult readGaps() {
    String path = Pages.withParameter(NamespacePath.of(name) + "/gaps", "to", through);
    String token = null;
    do {
      ApiResult result =
          client.call(
              ApiCall.get(Pages.withParameter(path, "page_token", token))
                  .withResponseTimeout(REPORT_MILLIS_MAX));
      if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
        return result;
      }
      GapReport report = response.as(GapReport.class);
      unexplained = report.unexplained();
      report.gaps().stream()
          .filter(gap -> !gap.explained())
          .limit((long) LISTED_MAX - gaps.size())
          .forEach(gaps::add);
      token = report.nextPageToken();
    } while (token != null && gaps.size() < LISTED_MAX && hasMoreGaps());
    return null;
  }

  private boolean hasMoreGaps() {
    return gaps.stream().mapToLong(Gap::count).sum() < unexplained;
  }

  private @Nullable ApiResult readTransactions(String state) {
    String path = "/v1/transactions?state=" + state + "&limit=" + LISTED_MAX;
    ApiResult result = client.call(ApiCall.get(Pages.withParameter(path, "namespace", name)));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return result;
    }
    TransactionPage page = response.as(TransactionPage.class);
    page.items().forEach(transaction -> transactions.add(transaction.id()));
    moreTransactions |= page.nextPageToken() != null;
    return null;
  }

  void show(PrintWriter err) {
    err.println("Unexplained numbers up to %s: %d".formatted(through, unexplained));
    if (!gaps.isEmpty()) {
      err.print(
          Columns.aligned(
              List.of("FIRST", "LAST", "COUNT"),
              gaps.stream()
                  .map(gap -> Pages.cells(gap.first(), gap.last(), gap.count()))
                  .toList()));
      if (hasMoreGaps()) {
        err.println(
            "There are more; 'tidemark gaps %s --to %s' prints all."
                .formatted(name + client.tenantOption(), through));
      }
      err.println("Import their documents before closing, or use 'tidemark gaps explain'.");
    }
    err.println(
        "Open transactions: "
            + (transactions.isEmpty() ? "none" : String.join(", ", transactions))
            + (moreTransactions ? " and others" : ""));
    err.flush();
  }

  void addTo(ObjectNode summary) {
    summary.put("unexplained", Long.toString(unexplained));
    summary.set("gaps", ApiJson.MAPPER.valueToTree(gaps));
    summary.set("open_transactions", ApiJson.MAPPER.valueToTree(transactions));
  }
}
