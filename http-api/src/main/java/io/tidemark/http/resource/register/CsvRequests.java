package io.tidemark.http.resource.register;

import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.service.request.Caller;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Checks the query of a list that is available as JSON pages and as one CSV file. */
final class CsvRequests {

  static final String CSV = "text/csv";
  static final String CONTENT_TYPE = CSV + "; charset=utf-8";

  private CsvRequests() {}

  /**
   * Returns the format of a CSV request, and rejects paging.
   *
   * @param items what the file lists, for messages
   */
  static CsvFormat format(
      Exchange exchange, String items, @Nullable String excel, @Nullable String separator) {
    reject(
        exchange,
        List.of("limit", "page_token"),
        "is not supported for CSV, which lists all %s; remove it".formatted(items));
    return new CsvFormat(
        CsvFormat.separatorOf(separator == null ? "comma" : separator)
            .orElseThrow(
                () -> HttpProblems.invalid("separator", "must be " + CsvFormat.SEPARATORS)),
        Requests.flag("excel", excel));
  }

  /** Returns how the file shows a principal. Names need not be unique, so the key's id stays. */
  static UnaryOperator<String> who(Services services, Exchange exchange, @Nullable String names) {
    if (!Requests.flag("include_names", names)) {
      return UnaryOperator.identity();
    }
    AccessControlService access = services.open().access();
    Caller caller = exchange.context().caller();
    return principal -> {
      String name = access.names(caller, List.of(principal)).get(principal);
      return name == null ? principal : "%s (%s)".formatted(name, principal);
    };
  }

  /** Rejects the CSV options in a request for JSON. */
  static void rejectFormat(Exchange exchange) {
    reject(
        exchange,
        List.of("excel", "separator", "include_names"),
        "applies only to CSV; send Accept: " + CSV);
  }

  private static void reject(Exchange exchange, List<String> parameters, String message) {
    for (String parameter : parameters) {
      if (exchange.parameter(parameter).isPresent()) {
        throw HttpProblems.invalid(parameter, message);
      }
    }
  }
}
