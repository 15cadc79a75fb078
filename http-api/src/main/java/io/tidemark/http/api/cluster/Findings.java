package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of the health checks, as one node sees the cluster.
 *
 * @param findings the most severe first. A check that finds nothing wrong has one finding of
 *     severity ok
 */
public record Findings(List<Finding> findings) {

  /** How urgent a finding is, in ascending order. */
  public enum Severity {
    OK,
    WARNING,
    CRITICAL
  }

  /**
   * One result of a check.
   *
   * @param severity how urgent it is
   * @param check the check's name, such as quorum or disk
   * @param node the member that it concerns, if there is one
   * @param message what was found
   * @param advice what to do about it
   */
  public record Finding(
      @Schema(oneOf = Severity.class) String severity,
      String check,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String node,
      String message,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String advice) {}
}
