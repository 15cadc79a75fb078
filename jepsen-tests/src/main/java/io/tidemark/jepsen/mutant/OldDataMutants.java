package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;

/** Broken builds that believe a disk which returns old data. */
final class OldDataMutants {
  private static final String SOURCES = "statemachine/src/main/java/io/tidemark/";
  private static final String CLUSTER = "node/src/main/java/io/tidemark/node/cluster/";
  private static final String GUARD = CLUSTER + "start/OlderDiskGuard.java";

  private OldDataMutants() {}

  static List<Mutant> all() {
    return List.of(
        // This workload has all its lines at once, so an outdated page lacks no row.
        new Mutant(
            "outdated-row-believed",
            "timestamp",
            // Two, because a write in progress may have copied the page already.
            List.of("outdated-page", "outdated-page"),
            "same-state",
            false,
            List.of(
                new Edit(
                    SOURCES + "store/LmdbRows.java",
                    "written == null || written.checksum() != checksum",
                    "written == null"),
                // Each of these would halt the node later.
                new Edit(
                    SOURCES + "store/CountedRows.java",
                    "whole[0] && !found[0]",
                    "false && !found[0]"),
                new Edit(
                    CLUSTER + "process/HistoryComparison.java",
                    ".ifPresent(faults::halt);",
                    ".ifPresent(fault -> {});"))),
        ofOlderVoter(
            "older-disk-votes-despite-its-record",
            "older-voter",
            new Edit(
                GUARD, "found : readInTime(outside)", "found : List.<ProgressRecord.Found>of()")),
        ofOlderVoter(
            "older-disk-votes-despite-its-peers",
            "older-voter-new-machine",
            new Edit(
                GUARD,
                "seen == null ? Optional.empty() : sightings.judge(peer, seen)",
                "Optional.empty()"),
            // The peers have also seen its progress through Raft.
            new Edit(
                CLUSTER + "formation/StaleDiskCheck.java",
                "seen.heldIndex() > own.heldIndex()",
                "false")));
  }

  private static Mutant ofOlderVoter(String name, String fault, Edit... edits) {
    return new Mutant(name, "monotonic", List.of(fault), "unique", false, List.of(edits));
  }
}
