package io.tidemark.http.api.register;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.register.ImportRow.State;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.DocumentChecks;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.service.Idempotency;
import io.tidemark.template.Template;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The request that records documents which another system numbered.
 *
 * @param documents imported all or none
 * @param dryRun whether to only check them
 * @param update whether to also change recorded documents: to cancel them, and to fill in missing
 *     refs, dates, reasons and links
 * @param overwrite whether to update, and also to replace recorded dates and reasons, and to
 *     reverse the cancellation with which a document was imported
 */
public record ImportRequest(
    @Size(min = 1, max = ImportRequest.ROWS_MAX) List<ImportRow> documents,
    @Nullable Boolean dryRun,
    @Nullable Boolean update,
    @Nullable Boolean overwrite) {

  public static final int ROWS_MAX = RegisterCommand.Import.ROWS_MAX;

  /**
   * A document to import.
   *
   * @param id as printed; leading zeros may be missing
   * @param ref the caller's reference to the document
   * @param date such as 2026-11-30, or a time with an offset; if omitted, it is unknown unless the
   *     ID prints it
   * @param state if omitted, a new document is issued and a known one keeps its state
   * @param transaction the transaction that the document belongs to
   * @param reason why it was cancelled
   * @param corrects the ID of the document that this one corrects, as a credit note corrects an
   *     invoice
   * @param correctsNamespace the namespace of that document, if it is another one
   */
  public record ImportRow(
      @Size(min = 1, max = Template.ID_LENGTH_MAX) String id,
      @Size(min = 1, max = Idempotency.LENGTH_MAX) @Nullable String ref,
      @Size(min = 1, max = 64) @Nullable String date,
      @Schema(oneOf = ImportedState.class) @Nullable String state,
      @Size(min = 1, max = 64) @Nullable String transaction,
      @Size(max = TransactionRecord.REASON_LENGTH_MAX) @Nullable String reason,
      @Nullable String corrects,
      @Nullable String correctsNamespace)
      implements Validated {

    @Override
    public void validate(FieldErrors errors) {
      DocumentChecks.checkCorrects(errors, corrects, correctsNamespace);
    }

    /** Returns the row for the node. */
    public ImportService.Row toRow() {
      return new ImportService.Row(
          id,
          Objects.requireNonNullElse(ref, ""),
          Objects.requireNonNullElse(date, ""),
          state == null
              ? State.UNSTATED
              : ApiNames.of(ImportedState.CANCELLED).equals(state) ? State.CANCELLED : State.ISSUED,
          Objects.requireNonNullElse(transaction, ""),
          Objects.requireNonNullElse(reason, ""),
          Objects.requireNonNullElse(corrects, ""),
          correctsNamespace == null ? null : new NamespaceName(correctsNamespace));
    }
  }

  /** The states in which a document can be imported. */
  public enum ImportedState {
    ISSUED,
    CANCELLED
  }
}
