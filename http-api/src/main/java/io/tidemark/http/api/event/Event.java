package io.tidemark.http.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line of the audit log. Lines are hashed, so they are sent and stored verbatim and never
 * written from this record.
 *
 * @param id the event id, from which a reader can resume
 * @param prev SHA-256 of the previous line
 * @param time when it happened
 * @param tenant the tenant concerned
 * @param principal the principal that acted
 * @param action what was done, such as namespace.created
 * @param object the object acted on
 * @param outcome {@code done} or {@code refused}
 * @param requestId the id of the request that caused it
 * @param changes the fields that a change has replaced
 * @param ids with {@code include_ids}, the numbers that it is about, as far as the register has
 *     them
 * @param lost sent on its own if events after the requested one are no longer retained
 * @param forked sent on its own if the requested event is not in this cluster's history
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Event(
    @Nullable String id,
    @Nullable String prev,
    @Schema(format = "date-time") @Nullable String time,
    @Nullable String tenant,
    @Nullable String principal,
    @Nullable String action,
    @Nullable String object,
    @Nullable String outcome,
    @Nullable String requestId,
    @Nullable List<ChangedField> changes,
    @Nullable List<PrintedIds> ids,
    @Nullable Object lost,
    @Nullable Object forked) {

  /**
   * The numbers of one namespace, as they are printed.
   *
   * @param namespace the namespace
   * @param first the first ID
   * @param last the last ID, which may be the first
   * @param ref the reference of a single document, unless it was erased
   */
  public record PrintedIds(String namespace, String first, String last, @Nullable String ref) {}

  /**
   * A field that was changed. If its values are confidential, both are absent.
   *
   * @param field its name in the API
   * @param from the former value; absent if it was not set
   * @param to the new value; absent if it is no longer set
   */
  public record ChangedField(String field, @Nullable String from, @Nullable String to) {}
}
