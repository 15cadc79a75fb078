package io.tidemark.core.series;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import java.util.List;

/** Commands on unprinted series, decided by {@link SeriesRules}. Each is all or nothing. */
public sealed interface SeriesCommand extends Command {

  /** How many series one command may name. */
  int SERIES_MAX = 1_000;

  /** The maximum length of a series' name. */
  int NAME_LENGTH_MAX = 255;

  NamespaceName namespace();

  @Override
  default int featureLevel() {
    return FeatureLevel.UNPRINTED_SERIES;
  }

  /**
   * Takes the next values of each series, and creates those that are new. A retry with the same
   * nonce gets the same values, as long as they are the last of their series.
   *
   * @param series a name that is repeated gets consecutive values
   * @param count how many values each takes
   */
  record Take(NamespaceName namespace, List<String> series, int count) implements SeriesCommand {
    public Take {
      series = List.copyOf(series);
    }
  }

  /** Lets series continue after given values, as Redis' {@code HSET} does. */
  record Seed(NamespaceName namespace, List<Last> series, IfPresent ifPresent)
      implements SeriesCommand {
    public Seed {
      series = List.copyOf(series);
    }
  }

  /** The value after which a series continues. */
  record Last(String name, long value) {}

  /** What a {@link Seed} does to a series that exists. */
  enum IfPresent {
    /** It stays as it is. */
    KEEP,
    /** The command is rejected with {@code PRECONDITION_FAILED} if it would have to raise it. */
    REFUSE,
    RAISE
  }

  /**
   * Raises a series' high-water mark, or creates the series there.
   *
   * @param to the next value, rounded up to the sequence's step
   */
  record Raise(NamespaceName namespace, String series, long to) implements SeriesCommand {}

  /**
   * Erases the names of series, and keeps their marks.
   *
   * @param series the hashes of the names, as in {@link SeriesKey}. A name itself would stay in the
   *     log
   */
  record Delete(NamespaceName namespace, List<RequestHash> series) implements SeriesCommand {
    public Delete {
      series = List.copyOf(series);
    }
  }
}
