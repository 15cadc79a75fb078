package io.tidemark.node.service;

import io.tidemark.core.registry.ImportRow;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;

/** Records documents that another system numbered. Blocks, so call it from a virtual thread. */
public interface Imports {

  /**
   * Imports all rows or none. A refusal names faulty rows with fields such as {@code
   * documents[3].id}.
   *
   * @param dryRun whether to only check the rows
   */
  Result<Imported> importDocuments(
      RequestContext context, NamespaceName namespace, List<Row> rows, boolean dryRun);

  /** A document. A text that is not given is empty. */
  record Row(String id, String ref, String date, ImportRow.State state, String transaction) {}

  /**
   * The number that a row's ID stands for.
   *
   * @param id as the template prints it
   * @param line distinguishes the counters of a namespace
   */
  record Place(String id, String line, long value) {}

  /**
   * The result of an import.
   *
   * @param imported the number of rows that were not recorded before
   * @param places one for each row, in the same order
   */
  record Imported(int imported, List<Place> places) {}
}
