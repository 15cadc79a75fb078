package io.tidemark.http.api.namespace;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.namespace.Outlook;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The series, period or layout of a namespace that is nearest to running out of IDs.
 *
 * @param severity as in the cluster's findings
 * @param series present if each series has its own counter
 * @param period present if the sequence resets
 * @param valuesLeft present for a sequence
 * @param exhaustedAt present if there is a forecast
 */
public record NearestEnd(
    @Schema(oneOf = Severity.class) String severity,
    @JsonInclude(NON_NULL) @Nullable String series,
    @JsonInclude(NON_NULL) @Nullable String period,
    @JsonInclude(NON_NULL) @LongAsString @Nullable Long valuesLeft,
    @JsonInclude(NON_NULL) @Nullable Instant exhaustedAt) {

  static NearestEnd of(Outlook outlook) {
    Severity severity =
        switch (outlook.supply()) {
          case NONE -> Severity.CRITICAL;
          case LOW -> Severity.WARNING;
          case ENOUGH -> Severity.OK;
        };
    return new NearestEnd(
        ApiNames.of(severity),
        outlook.line().map(Outlook.Line::series).filter(name -> !name.isEmpty()).orElse(null),
        outlook.line().flatMap(line -> line.status().period()).orElse(null),
        outlook.line().map(line -> line.status().left()).orElse(null),
        outlook.end().orElse(null));
  }
}
