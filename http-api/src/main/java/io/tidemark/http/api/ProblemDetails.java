package io.tidemark.http.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.FieldFault;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of every error response (RFC 9457).
 *
 * @param type {@code urn:tidemark:problem:} and the code
 * @param title a short summary, the same for every problem with this code
 * @param status the HTTP status
 * @param detail what went wrong, and how to fix it
 * @param code the stable code that clients should match on
 * @param requestId the value of the {@code X-Request-Id} header, also found in the node's log
 * @param outcome whether the request may have taken effect
 * @param retryable whether the same request can safely be retried
 * @param errors the errors of individual fields
 */
@Schema(name = "Problem")
public record ProblemDetails(
    String type,
    String title,
    int status,
    String detail,
    @Schema(oneOf = Problem.Code.class) String code,
    String requestId,
    @Schema(oneOf = Problem.Effect.class) String outcome,
    boolean retryable,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<FieldError> errors) {

  /**
   * The error of one field.
   *
   * @param field the field or parameter
   * @param detail what is wrong with it
   * @param code what to do about a row that an import refuses, if the node can tell
   */
  public record FieldError(
      String field,
      String detail,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(oneOf = FieldFault.RowCode.class)
          @Nullable String code) {}
}
