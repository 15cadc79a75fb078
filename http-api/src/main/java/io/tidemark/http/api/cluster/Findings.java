package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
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
   * @param tenant the tenant of the namespace or transaction, unless it is the caller's
   * @param namespace the namespace that it concerns
   * @param transaction the transaction that it concerns
   * @param compensationState the state of the compensations that it concerns: pending, dead
   * @param endsAt when the namespace is expected to run out, or when its shorter retention takes
   *     effect
   * @param message what was found
   * @param advice what to do about it
   * @param command the command with which the advice ends; words in capitals are yours to fill in
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Finding(
      @Schema(oneOf = Severity.class) String severity,
      String check,
      @Nullable String node,
      @Nullable String tenant,
      @Nullable String namespace,
      @Nullable String transaction,
      @Nullable String compensationState,
      @Nullable Instant endsAt,
      String message,
      @Nullable String advice,
      @Nullable String command) {}
}
