package io.tidemark.http.api.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.register.Gap;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.operate.search.NumberStatus;
import io.tidemark.node.register.gap.GapService;
import org.jspecify.annotations.Nullable;

/**
 * A number of a sequence that has no document.
 *
 * @param id the number as an ID, with an asterisk for a series or a date that is unknown
 * @param status not_issued if the namespace certainly never issued it, missing if it is in a gap,
 *     and unrecorded if it may have been issued
 * @param period its period
 * @param series its series
 * @param latest the highest issued ID of that period and counter, if it is known and the number is
 *     beyond it
 * @param gap the gap that contains it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchedNumber(
    String id,
    @Schema(oneOf = SearchedNumber.NumberState.class) String status,
    @Nullable String period,
    @Nullable String series,
    @Nullable String latest,
    @Nullable Gap gap) {

  /** What can be said of a number without a document. */
  public enum NumberState {
    NOT_ISSUED,
    MISSING,
    UNRECORDED
  }

  static SearchedNumber of(NumberStatus number) {
    NumberState state =
        switch (number.place()) {
          case BEYOND_MARK, BEYOND_PAST_MARK, OFF_LINE -> NumberState.NOT_ISSUED;
          case IN_GAP -> NumberState.MISSING;
          case UNRECORDED, HELD -> NumberState.UNRECORDED;
        };
    GapService.Gap gap = number.gap();
    return new SearchedNumber(
        number.id(),
        ApiNames.of(state),
        ApiJson.emptyToNull(number.period()),
        ApiJson.emptyToNull(number.series()),
        ApiJson.emptyToNull(number.latest()),
        gap == null ? null : Gap.of(gap));
  }
}
