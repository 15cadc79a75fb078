package io.tidemark.jepsen.checker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The acknowledged credit notes and explanations of one line, which its final audit must show. */
final class Amendments {
  private record Correction(String original, String creditNote) {}

  private final Set<Correction> corrections = new HashSet<>();
  private final NavigableSet<Long> explained = new TreeSet<>();

  void corrected(String original, String creditNote) {
    corrections.add(new Correction(original, creditNote));
  }

  void explained(String id) {
    explained.add(LineAudit.valueOf(id));
  }

  /** Describes each amendment that the audit lacks. */
  List<String> missingFrom(JsonNode audit) {
    Set<Correction> onCreditNotes = new HashSet<>();
    Set<Correction> onOriginals = new HashSet<>();
    for (JsonNode row : audit.path("documents")) {
      String id = row.path("id").asString();
      onCreditNotes.add(new Correction(row.path("corrects").asString(), id));
      row.path("corrected_by")
          .forEach(note -> onOriginals.add(new Correction(id, note.asString())));
    }
    List<String> missing = new ArrayList<>();
    for (Correction each : corrections) {
      if (!onCreditNotes.contains(each) || !onOriginals.contains(each)) {
        missing.add(
            "%s corrects %s, but they don't name each other"
                .formatted(each.creditNote(), each.original()));
      }
    }
    for (JsonNode gap : audit.path("gaps")) {
      if (LineAudit.isUnexplained(gap)) {
        long first = LineAudit.valueOf(gap.path("first").asString());
        long last = LineAudit.valueOf(gap.path("last").asString());
        explained
            .subSet(first, true, last, true)
            .forEach(value -> missing.add("%d has lost its explanation".formatted(value)));
      }
    }
    return missing;
  }
}
