package io.tidemark.importer;

import io.tidemark.http.api.file.FileImportReport;
import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.api.register.ImportResult.ImportedLine;
import io.tidemark.importer.document.FileFindings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds up the results of an import's batches. */
final class ImportTotals {

  private final Map<String, ImportedLine> lines = new TreeMap<>();
  private int imported;
  private int updated;
  private int unchanged;
  private int updatable;

  void add(ImportResult batch) {
    imported += batch.imported();
    updated += batch.updated();
    unchanged += batch.unchanged();
    updatable += batch.updatable();
    batch.lines().forEach(line -> lines.merge(line.line(), line, ImportTotals::joined));
  }

  private static ImportedLine joined(ImportedLine first, ImportedLine later) {
    return later.to() <= first.to()
        ? first
        : new ImportedLine(
            first.line(),
            first.series(),
            first.period(),
            first.step(),
            first.from(),
            later.to(),
            later.nextId(),
            first.continued());
  }

  boolean hasNewDocuments() {
    return imported > 0;
  }

  /** Returns a line, or null if the cluster's release doesn't report lines. */
  @Nullable ImportedLine line(String name) {
    return lines.get(name);
  }

  FileImportReport report(boolean dryRun, ImportPreview preview, FileFindings findings) {
    if (updatable > 0) {
      findings.warn("--update would fill in what %d of the recorded documents lack", updatable);
    }
    return new FileImportReport(
        imported,
        unchanged,
        dryRun,
        List.of(),
        updated,
        updatable,
        preview.cancelled(),
        List.copyOf(lines.values()),
        findings.skipped(),
        findings.warnings(),
        List.of(),
        findings.layout(),
        preview);
  }
}
