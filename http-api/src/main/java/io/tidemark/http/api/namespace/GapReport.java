package io.tidemark.http.api.namespace;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.Page;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.transaction.GapService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the gaps in a sequence.
 *
 * @param name the namespace
 * @param period null if the sequence never resets
 * @param series the requested series; null if none was given
 * @param issued how many numbers are assigned to documents
 * @param explained how many numbers are in gaps, across all pages, except external ones
 * @param external how many numbers another system issued and that were not imported
 * @param complete whether the report is final
 * @param gaps the numbers not assigned to any document
 * @param nextPageToken null on the last page
 */
@Schema(name = "Gaps")
public record GapReport(
    String name,
    @Nullable String period,
    @Nullable String series,
    @LongAsString long issued,
    @LongAsString long explained,
    @LongAsString long external,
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
        report.explained(),
        report.external(),
        report.complete(),
        report.gaps().stream().map(Gap::of).toList(),
        report.nextPageToken().orElse(null));
  }

  @Override
  public List<Gap> items() {
    return gaps;
  }
}
