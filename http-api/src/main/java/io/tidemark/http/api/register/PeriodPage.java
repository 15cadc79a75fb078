package io.tidemark.http.api.register;

import io.tidemark.http.api.Page;
import io.tidemark.node.register.line.LineService;
import io.tidemark.period.Period;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the periods of a namespace.
 *
 * @param periods the periods that have numbers, newest first
 * @param nextPageToken null on the last page
 */
public record PeriodPage(List<ListedPeriod> periods, @Nullable String nextPageToken)
    implements Page<PeriodPage.ListedPeriod> {

  /**
   * A period.
   *
   * @param period the label, such as 2026-12
   * @param from its first day
   * @param to its last day
   * @param current whether it contains the present
   */
  public record ListedPeriod(String period, String from, String to, boolean current) {

    /** Converts the node's result. */
    public static ListedPeriod of(LineService.UsedPeriod used) {
      Period period = used.period();
      return new ListedPeriod(
          period.label(),
          period.firstDay().toString(),
          period.end().minusHours(1).toLocalDate().toString(),
          used.current());
    }
  }

  @Override
  public List<ListedPeriod> items() {
    return periods;
  }
}
