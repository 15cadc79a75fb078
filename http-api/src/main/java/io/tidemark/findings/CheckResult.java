package io.tidemark.findings;

import java.util.List;

/**
 * The result of a check, in the terms of the Monitoring Plugins Development Guidelines.
 *
 * @param check the check's name, such as {@code lag}
 * @param summary the human-readable text
 * @param measures the performance data
 */
public record CheckResult(String check, Level level, String summary, List<Measure> measures) {

  /** The severity. */
  public enum Level {
    OK(0),
    WARNING(1),
    CRITICAL(2),
    UNKNOWN(3);

    /** The exit code for an invalid command line or an internal error. */
    public static final int UNKNOWN_CODE = 3;

    private final int code;

    Level(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }

    public Level or(Level other) {
      return other.code > code ? other : this;
    }
  }

  /** The values above which a check is a warning or critical. */
  public record Thresholds(double warning, double critical) {

    /**
     * @throws IllegalArgumentException if {@code warning} is above {@code critical}
     */
    public Thresholds {
      if (!(warning <= critical)) {
        throw new IllegalArgumentException(
            "--warning %s is above --critical %s"
                .formatted(Tenths.plain(warning), Tenths.plain(critical)));
      }
    }

    public Level of(double value) {
      if (value > critical) {
        return Level.CRITICAL;
      }
      return value > warning ? Level.WARNING : Level.OK;
    }
  }

  /**
   * A value with its thresholds.
   *
   * @param unit a plug-in unit: {@code ms}, {@code %}, or empty for a count
   */
  public record Measure(String label, double value, String unit, Thresholds thresholds) {

    @Override
    public String toString() {
      return "%s=%s%s;%s;%s"
          .formatted(
              label,
              Tenths.plain(value),
              unit,
              Tenths.plain(thresholds.warning()),
              Tenths.plain(thresholds.critical()));
    }
  }

  public CheckResult {
    measures = List.copyOf(measures);
  }

  public static CheckResult unknown(String check, String why) {
    return new CheckResult(check, Level.UNKNOWN, why, List.of());
  }
}
