package io.tidemark.node.cluster.peer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a member reports for comparing the replicas' tables. Serialized between nodes.
 *
 * @param samples its totals at a few log indexes, newest first
 * @param differsFrom the members whose totals differed from its own when they were last compared
 * @param copied whether it was filled from another member's snapshot, and has not agreed with all
 *     voters since
 */
public record HistoryReport(List<Sample> samples, List<String> differsFrom, boolean copied) {

  public HistoryReport {
    samples = List.copyOf(samples);
    differsFrom = List.copyOf(differsFrom);
  }

  /** Returns the sample at a log index, if there is one. */
  public Optional<Sample> at(long index) {
    return samples.stream().filter(sample -> sample.index() == index).findFirst();
  }

  /**
   * The totals of the tables after one log entry.
   *
   * @param tables by table name, including empty tables
   */
  public record Sample(long index, Map<String, Totals> tables) {

    public Sample {
      tables = Map.copyOf(tables);
    }

    /** Returns the tables that differ. Those that only one version reports are not compared. */
    public List<String> differences(Sample other) {
      return tables.keySet().stream()
          .filter(name -> other.tables.containsKey(name))
          .filter(name -> !Objects.equals(tables.get(name), other.tables.get(name)))
          .sorted()
          .toList();
    }
  }

  /** A table's exact number of rows, and their order-independent hash. */
  public record Totals(long rows, long hash) {

    @Override
    public String toString() {
      return "%d rows with hash %016x".formatted(rows, hash);
    }
  }
}
