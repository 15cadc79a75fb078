package io.tidemark.tools.snapshot;

import io.tidemark.node.operate.offline.OfflineBackup;
import io.tidemark.node.operate.offline.UnconfirmedDocuments;
import io.tidemark.tools.output.Columns;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats the result of {@code snapshot save --data-dir}. */
record OfflineText(Path file, OfflineBackup.Report report) {
  private static final int TABLE_ROWS_MAX = 100;

  String json() {
    ObjectNode json = backup().jsonObject();
    json.put("exact", false);
    json.put("master_key_id", report.masterKeyId());
    json.put("unconfirmed_entries", report.unconfirmedEntries());
    json.put("unconfirmed_count", report.unconfirmed().count());
    ArrayNode documents = json.putArray("unconfirmed");
    for (UnconfirmedDocuments.Item item : report.unconfirmed().listed()) {
      documents
          .addObject()
          .put("tenant", item.namespace().tenant().value())
          .put("namespace", item.namespace().name().value())
          .put("id", item.id())
          .put("ref", item.ref().isEmpty() ? null : item.ref())
          .put("transaction", item.transaction().isEmpty() ? null : item.transaction());
    }
    report.warnings().forEach(json.putArray("warnings")::add);
    return json.toString();
  }

  String table() {
    String masterId = report.masterKeyId();
    List<String> lines = new ArrayList<>();
    lines.add(
        "saved " + file + (masterId == null ? "" : ", encrypted with master key " + masterId));
    lines.add(backup().table());
    lines.add("EXACT      no, a restore needs bounds");
    lines.add(
        "LEFT OUT   unconfirmed log entries: %d, documents in them: %d"
            .formatted(report.unconfirmedEntries(), report.unconfirmed().count()));
    List<UnconfirmedDocuments.Item> items = report.unconfirmed().listed();
    if (!items.isEmpty()) {
      lines.add(
          "\n"
              + "The cluster may have given these IDs to other documents. Import only what your"
              + " books confirm.");
      if (items.size() > TABLE_ROWS_MAX) {
        lines.add(
            "These are the last %d; -o json lists %d.".formatted(TABLE_ROWS_MAX, items.size()));
      }
      lines.add(
          Columns.aligned(
              List.of("TENANT", "NAMESPACE", "ID", "REF", "TRANSACTION"),
              items.stream()
                  .skip(Math.max(0, items.size() - TABLE_ROWS_MAX))
                  .map(OfflineText::row)
                  .toList()));
    }
    return String.join("\n", lines);
  }

  private static List<String> row(UnconfirmedDocuments.Item item) {
    return Stream.of(
            item.namespace().tenant().value(),
            item.namespace().name().value(),
            item.id(),
            item.ref(),
            item.transaction())
        .map(cell -> cell.isEmpty() ? Columns.NOTHING : cell.replaceAll("\\p{Cc}", "?"))
        .toList();
  }

  private SnapshotText backup() {
    return new SnapshotText(file, report.content(), InstantSource.system());
  }
}
