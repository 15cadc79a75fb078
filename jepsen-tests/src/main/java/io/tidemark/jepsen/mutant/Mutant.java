package io.tidemark.jepsen.mutant;

import java.util.List;

/**
 * A build with a deliberate bug. It is compiled from the current sources, so it cannot go stale: an
 * edit that no longer matches is an error.
 *
 * @param name describes the bug
 * @param workload the workload that exposes it
 * @param faults the faults that trigger it, in order
 * @param caughtBy the checker that must detect it
 * @param quick whether a run without waiting for faults is enough
 * @param nodes the cluster size
 * @param edits the source changes
 */
record Mutant(
    String name,
    String workload,
    List<String> faults,
    String caughtBy,
    boolean quick,
    int nodes,
    List<Edit> edits) {

  Mutant {
    faults = List.copyOf(faults);
    edits = List.copyOf(edits);
  }

  /** Creates a mutant that is tested on three nodes. */
  Mutant(
      String name,
      String workload,
      List<String> faults,
      String caughtBy,
      boolean quick,
      List<Edit> edits) {
    this(name, workload, faults, caughtBy, quick, 3, edits);
  }

  /**
   * An edit to one source file.
   *
   * @param source the path relative to the root of the checkout
   * @param found text that occurs exactly once in the file
   * @param replacement the text that replaces it
   */
  record Edit(String source, String found, String replacement) {}
}
