package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;

/**
 * Broken builds that lose or misplace history. Each also lacks the checks that would halt the node,
 * so that clients see the effect.
 */
final class HistoryMutants {
  private static final String STORE = "statemachine/src/main/java/io/tidemark/store/";
  private static final String SNAPSHOT = "statemachine/src/main/java/io/tidemark/snapshot/";

  private HistoryMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "checkpoint-later-than-the-rows",
            "refs",
            List.of("kill-all-after-checkpoint"),
            "one-number",
            false,
            List.of(
                new Edit(
                    STORE + "History.java",
                    "overlay.add(generation, changes);",
                    "overlay.add(generation, changes); database.write(changes);"),
                // Waits for a write, as the race is too short to be hit at this request rate.
                new Edit(
                    STORE + "HybridStore.java",
                    "rocks.checkpoint(target);",
                    "for (int i = 0; i < 100 && history.overlayBytes() == 0; i++)"
                        + " java.util.concurrent.locks.LockSupport.parkNanos(30_000_000);"
                        + " changing.lock(); changing.unlock(); rocks.checkpoint(target);"),
                new Edit(
                    SNAPSHOT + "SnapshotFile.java",
                    "if (checkpointIndex != index) {",
                    "if (false) {"),
                new Edit(
                    SNAPSHOT + "SnapshotHistory.java", "if (found != index) {", "if (false) {"),
                new Edit(
                    "statemachine/src/main/java/io/tidemark/core/document/RefRecords.java",
                    "if (transition.view().table(RefOfValue.TABLE).get(last) != null) {",
                    "if (false) {"),
                new Edit(
                    "node/src/main/java/io/tidemark/node/cluster/process/HistoryComparison.java",
                    ".ifPresent(faults::halt);",
                    ".ifPresent(fault -> {});"))),
        new Mutant(
            "failed-read-taken-for-absent",
            "refs",
            List.of("flip-live-sst"),
            "one-number",
            false,
            List.of(
                new Edit(
                    STORE + "RocksDatabase.java",
                    "return db.get(readOptions, key);",
                    "try { return db.get(readOptions, key); } catch (RocksDBException e) { if"
                        + " (isCorruption(e)) return null; throw e; }"),
                new Edit(
                    STORE + "RocksDatabase.java",
                    "iterator.status();\n        return null;",
                    "if (false) iterator.status(); return null;"),
                new Edit(
                    STORE + "RocksDatabase.java",
                    "return true;\n        }\n        throw failed(directory, e);",
                    "return true; } return false;"))),
        new Mutant(
            "restore-ignores-the-checkpoint",
            "refs",
            List.of("restore-survivor"),
            "one-number",
            false,
            List.of(
                new Edit(
                    SNAPSHOT + "SnapshotFile.java",
                    "read(source, Extent.WITH_HISTORY, load, schema);",
                    "read(source, Extent.FILE_ONLY, load, schema);"))));
  }
}
