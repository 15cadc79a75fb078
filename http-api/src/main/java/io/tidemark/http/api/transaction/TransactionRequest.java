package io.tidemark.http.api.transaction;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.IdempotentCommand.BindRef;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.DocumentChecks;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request that opens a transaction.
 *
 * @param reserve the IDs to reserve; without any, the transaction's own id is the product
 * @param ref a free-form note, such as the document's name
 * @param ttl how long it may stay open, such as 15m
 * @param compensations webhooks to call if the transaction is aborted
 */
public record TransactionRequest(
    @Size(max = TransactionCommand.ITEMS_MAX, message = RESERVE_SIZE)
        @Nullable List<Reservation> reserve,
    @Size(max = BindRef.REF_LENGTH_MAX) @Nullable String ref,
    @DurationString @Nullable String ttl,
    @Size(
            max = Compensation.COUNT_MAX,
            message = "must have at most " + Compensation.COUNT_MAX + " items")
        @Nullable List<CompensationRequest> compensations)
    implements Validated {

  private static final String RESERVE_SIZE =
      "must have at most "
          + TransactionCommand.ITEMS_MAX
          + " items, such as [{\"namespace\":\"invoices\",\"count\":1}]";
  private static final Duration TTL_DEFAULT = Duration.ofMinutes(15);
  private static final Duration TTL_MAX = Duration.ofMillis(TransactionRecord.OPEN_MILLIS_MAX);

  /**
   * IDs of one namespace.
   *
   * @param namespace a namespace of any kind
   * @param count how many IDs; at most 100 unless the kind is sequence
   * @param numberAt when the IDs are assigned
   * @param date the document date, such as 2026-11-30; its period must be open
   * @param series the customer or branch that the template prints as its series
   * @param corrects the ID of the document that this one corrects, as a credit note corrects an
   *     invoice
   * @param correctsNamespace the namespace of that document, if it is another one
   */
  public record Reservation(
      String namespace,
      @Min(1) @Max(TransactionCommand.COUNT_MAX) @Nullable Integer count,
      @Schema(oneOf = NumberAt.class) @Nullable String numberAt,
      @Nullable String date,
      @Nullable String series,
      @Nullable String corrects,
      @Nullable String correctsNamespace)
      implements Validated {

    @Override
    public void validate(FieldErrors errors) {
      NameChecks.checkNamespace(errors, "namespace", namespace);
      DocumentChecks.checkDate(errors, date);
      DocumentChecks.checkSeries(errors, series);
      DocumentChecks.checkCorrects(errors, corrects, correctsNamespace);
    }

    private Item toItem() {
      NamespaceName name = new NamespaceName(namespace);
      return new Item(
          name,
          count == null ? 1 : count,
          ApiNames.of(NumberAt.RESERVE).equals(numberAt),
          date == null ? null : DocumentDate.parse(date).orElseThrow(),
          series == null ? "" : series,
          DocumentChecks.corrected(corrects, correctsNamespace, name));
    }
  }

  @Override
  public void validate(FieldErrors errors) {
    if (timeToLive().compareTo(TTL_MAX) > 0) {
      errors.addError("ttl", "must not be longer than %d days".formatted(TTL_MAX.toDays()));
    }
    if (new HashSet<>(webhooks()).size() < webhooks().size()) {
      errors.addError("compensations", "has two identical items; give them different bodies");
    }
  }

  /** Returns the request for the node, with defaults filled in. */
  public OpenRequest toOpenRequest(Name name) {
    return new OpenRequest(
        name,
        reserve == null ? List.of() : reserve.stream().map(Reservation::toItem).toList(),
        ref == null ? "" : ref,
        timeToLive(),
        webhooks());
  }

  private Duration timeToLive() {
    return DurationText.duration(ttl).orElse(TTL_DEFAULT);
  }

  private List<Compensation> webhooks() {
    return compensations == null
        ? List.of()
        : compensations.stream().map(CompensationRequest::toCompensation).toList();
  }
}
