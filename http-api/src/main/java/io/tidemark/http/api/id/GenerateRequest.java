package io.tidemark.http.api.id;

import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/**
 * The request for IDs.
 *
 * @param namespace the namespace; {@code default} if neither this nor {@code format} is given
 * @param format a built-in kind of ID, instead of a namespace: uuid7, uuid4, ulid, snowflake,
 *     snowflake53, ksuid, nanoid, objectid
 * @param ref the caller's reference to a document, which always gets the same ID; not with format
 * @param date a date, such as 2026-11-30, that selects the period, which must be open, and that the
 *     template can print
 * @param series the customer or branch that the template prints, or the name of an unprinted
 *     series. Up to 1,000 unprinted series can be given as an array, and get one ID each in {@code
 *     ids}
 * @param count number of IDs; if given, the response has {@code ids} instead of {@code id}
 * @param corrects the ID of the document that this one corrects, as a credit note corrects an
 *     invoice
 * @param correctsNamespace the namespace of that document, if it is another one
 */
public record GenerateRequest(
    @Nullable String namespace,
    @Nullable String format,
    @Size(max = Idempotency.LENGTH_MAX) @Nullable String ref,
    @Nullable String date,
    @Nullable String series,
    @Min(1) @Max(IssueRequest.COUNT_MAX) @Nullable Integer count,
    @Nullable String corrects,
    @Nullable String correctsNamespace) {}
