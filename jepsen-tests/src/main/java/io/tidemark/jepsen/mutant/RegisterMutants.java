package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;

/** Broken builds of imports, series and holds. No replication is involved, so one node suffices. */
final class RegisterMutants {
  private static final String SOURCES = "statemachine/src/main/java/io/tidemark/";
  private static final String CORE = SOURCES + "core/";

  private RegisterMutants() {}

  static List<Mutant> all() {
    return List.of(
        withoutFault(
            "import-below-the-mark",
            new Edit(
                CORE + "line/ForeignValue.java",
                "SkippedSpans.containing(view, key, value) != null",
                "true"),
            // The other edits remove checks that would halt the node.
            new Edit(
                CORE + "line/ForeignValue.java",
                "if (span == null) {",
                "if (span == null) return; if (false) {"),
            new Edit(
                CORE + "document/RefRecords.java",
                "transition.view().table(RefOfValue.TABLE).get(last) != null",
                "false")),
        withoutFault(
            "two-series-print-one-text",
            new Edit(
                SOURCES + "template/Template.java",
                "String.valueOf(MASK) : series);",
                "String.valueOf(MASK) : series.toUpperCase(java.util.Locale.ROOT));")),
        withRestores(
            "hold-lost-by-a-second-restore",
            "register",
            new Edit(
                CORE + "namespace/RestoreHistory.java",
                "restore.epoch() <= epoch",
                "restore.epoch() <= epoch && restore == restores.getLast()")),
        withRestores(
            "early-ignored-by-the-restore-floor",
            "unique",
            new Edit(CORE + "namespace/LineStarts.java", "rule.numbering().earlyMillis()", "0")));
  }

  private static Mutant withoutFault(String name, Edit... edits) {
    return new Mutant(name, "documents", List.of(), "register", true, 1, List.of(edits));
  }

  private static Mutant withRestores(String name, String caughtBy, Edit edit) {
    return new Mutant(name, "holds", List.of("restore-held"), caughtBy, false, 1, List.of(edit));
  }
}
