package io.tidemark.importer;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.api.register.ListedDocument;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Port: the register of one namespace. The CLI reaches it over HTTP, and a node through its
 * services. Methods block, and report a failure with the implementation's own unchecked exception.
 */
public interface RegisterAccess {

  Namespace namespace();

  /** Imports all rows or none. */
  BatchOutcome importBatch(ImportRequest request);

  /** Passes on the documents in the order of issue. A null filter selects all. */
  void list(@Nullable String period, @Nullable String series, Consumer<ListedDocument> documents);

  /** The response to a batch. */
  sealed interface BatchOutcome {}

  /** The batch was imported, or has passed its dry run. */
  record Accepted(ImportResult result) implements BatchOutcome {}

  /**
   * The batch was refused because of some rows.
   *
   * @param faults at least one {@linkplain #namesRow names a row}
   */
  record Refused(List<FieldFault> faults) implements BatchOutcome {

    /** Returns whether the field is like {@code documents[3].id}. */
    public static boolean namesRow(FieldFault fault) {
      return ImportBatch.ROW_FIELD.matcher(fault.field()).matches();
    }
  }
}
