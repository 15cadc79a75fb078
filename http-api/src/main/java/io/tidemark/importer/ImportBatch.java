package io.tidemark.importer;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.FieldFault.RowCode;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.FileOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rows of one import request. */
record ImportBatch(List<DocumentRow> rows) {

  private static final Pattern DOCUMENT = Pattern.compile("documents\\[(\\d{1,4})]");
  static final Pattern ROW_FIELD = Pattern.compile(DOCUMENT + "\\.?(.*)");

  /** JSON needs up to 6 bytes for a character, and 200 for the rest of a row. */
  private static final int CHARS_MAX =
      (ServerLimits.BODY_BYTES_MAX - 200 * ImportRequest.ROWS_MAX) / 6;

  /**
   * What the cluster says about a row.
   *
   * @param detail begins with the field
   */
  record RowFault(DocumentRow row, RowCode code, String detail) {}

  static List<ImportBatch> split(Collection<DocumentRow> rows) {
    List<ImportBatch> batches = new ArrayList<>();
    int chars = 0;
    for (DocumentRow row : rows) {
      if (batches.isEmpty()
          || batches.getLast().rows.size() == ImportRequest.ROWS_MAX
          || chars + row.length() > CHARS_MAX) {
        batches.add(new ImportBatch(new ArrayList<>()));
        chars = 0;
      }
      batches.getLast().rows.add(row);
      chars += row.length();
    }
    return batches;
  }

  ImportRequest request(boolean dryRun, FileOptions options) {
    return new ImportRequest(
        rows.stream().map(ImportBatch::toRequest).toList(),
        dryRun,
        options.updates() ? true : null,
        options.overwrites() ? true : null);
  }

  List<RowFault> faults(RegisterAccess.Refused refusal) {
    List<RowFault> faults = new ArrayList<>();
    for (FieldFault fault : refusal.faults()) {
      Matcher field = ROW_FIELD.matcher(fault.field());
      if (field.matches()) {
        faults.add(
            new RowFault(
                rows.get(Integer.parseInt(field.group(1))),
                Objects.requireNonNullElse(fault.code(), RowCode.INVALID_ROW),
                (field.group(2) + " " + withRows(fault.detail())).strip()));
      }
    }
    return faults;
  }

  ImportBatch without(List<RowFault> faults) {
    Set<DocumentRow> faulty = faults.stream().map(RowFault::row).collect(Collectors.toSet());
    return new ImportBatch(rows.stream().filter(row -> !faulty.contains(row)).toList());
  }

  /** Replaces a reference to another document of the request with its row. */
  private String withRows(String detail) {
    return DOCUMENT
        .matcher(detail)
        .replaceAll(found -> {
          int index = Integer.parseInt(found.group(1));
          return index < rows.size() ? "row " + rows.get(index).row() : found.group();
        });
  }

  private static ImportRequest.ImportRow toRequest(DocumentRow row) {
    return new ImportRequest.ImportRow(
        row.id(),
        emptyToNull(row.ref()),
        emptyToNull(row.date()),
        emptyToNull(row.state()),
        emptyToNull(row.transaction()),
        emptyToNull(row.reason()),
        emptyToNull(row.corrects()),
        emptyToNull(row.correctsNamespace()));
  }
}
