package io.tidemark.client;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A document that another system issued. Immutable: each method returns a new one.
 *
 * <pre>{@code ImportedDocument.of("2026-0347").ref("order-8812")}</pre>
 */
public final class ImportedDocument {
  private final Map<String, Object> fields;

  private ImportedDocument(Map<String, Object> fields) {
    this.fields = fields;
  }

  /** Describes the document with this ID, as the namespace's template prints it. */
  public static ImportedDocument of(String id) {
    return new ImportedDocument(Map.of("id", id));
  }

  /** Binds the ID to a ref, so that a request with that ref returns it. */
  public ImportedDocument ref(String ref) {
    return with("ref", Arguments.notNull("ref", ref));
  }

  /** Sets the document date. */
  public ImportedDocument date(LocalDate date) {
    return with("date", date.toString());
  }

  /** Records the document as cancelled. */
  public ImportedDocument cancelled() {
    return with("state", Document.State.CANCELLED.word());
  }

  /** Records the document as cancelled, and why. */
  public ImportedDocument cancelled(String reason) {
    return reason.isEmpty() ? cancelled() : cancelled().with("reason", reason);
  }

  /** Names the document of the same namespace that this one corrects, as a credit note does. */
  public ImportedDocument corrects(String id) {
    return with("corrects", Arguments.notNull("the corrected ID", id));
  }

  /** Names the document of another namespace that this one corrects. */
  public ImportedDocument corrects(String namespace, String id) {
    return corrects(id).with("corrects_namespace", namespace);
  }

  /** Records this transaction with the ID, so that its retry gets no second number. */
  public ImportedDocument transaction(String id) {
    return with("transaction", Arguments.notNull("the transaction's id", id));
  }

  private ImportedDocument with(String name, String value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(name, value);
    return new ImportedDocument(more);
  }

  Map<String, Object> fields() {
    return fields;
  }

  @Override
  public String toString() {
    return Json.write(fields);
  }
}
