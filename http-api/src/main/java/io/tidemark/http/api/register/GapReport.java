package io.tidemark.http.api.register;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.Page;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.register.gap.GapService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the gaps in a sequence.
 *
 * @param name the namespace
 * @param period null if the sequence never resets, or the report covers all periods
 * @param series the requested series; null if none was given
 * @param issued how many numbers are assigned to documents
 * @param unconfirmed how many numbers were reserved without a document, and so were issued, were
 *     skipped or are still held; absent if there are none, as in every gapless sequence
 * @param explained how many numbers are in gaps, across all pages, except external and unexplained
 *     ones
 * @param unexplained how many numbers an import skipped, and nobody has given a reason for
 * @param external how many numbers another system issued and that were not imported
 * @param cancelled how many of the explained numbers belong to cancelled documents
 * @param voided how many of the explained numbers belong to voided or expired transactions
 * @param undated how many numbers a report by date leaves out, although their unknown date may be
 *     in its range
 * @param firstId the first number dated in the range; null without dates, or if the numbers belong
 *     to several counters or periods
 * @param lastId the last such number
 * @param complete whether the report is final; it may still have unexplained numbers
 * @param gaps the numbers not assigned to any document
 * @param nextPageToken null on the last page
 */
@Schema(name = "Gaps")
public record GapReport(
    String name,
    @Nullable String period,
    @Nullable String series,
    @LongAsString long issued,
    @JsonInclude(JsonInclude.Include.NON_NULL) @LongAsString @Nullable Long unconfirmed,
    @LongAsString long explained,
    @LongAsString long unexplained,
    @LongAsString long external,
    @LongAsString long cancelled,
    @LongAsString long voided,
    @LongAsString long undated,
    @Nullable String firstId,
    @Nullable String lastId,
    boolean complete,
    List<Gap> gaps,
    @Nullable String nextPageToken)
    implements Page<Gap> {

  /** Converts the node's result. */
  public static GapReport of(
      NamespaceName name, @Nullable String series, GapService.Report report) {
    return new GapReport(
        name.value(),
        report.period().orElse(null),
        series,
        report.issued(),
        report.unconfirmed() == 0 ? null : report.unconfirmed(),
        report.explained(),
        report.unexplained(),
        report.external(),
        report.cancelled(),
        report.voided(),
        report.undated(),
        report.span().map(GapService.Span::first).orElse(null),
        report.span().map(GapService.Span::last).orElse(null),
        report.complete(),
        report.gaps().stream().map(Gap::of).toList(),
        report.nextPageToken().orElse(null));
  }

  @Override
  public List<Gap> items() {
    return gaps;
  }
}
