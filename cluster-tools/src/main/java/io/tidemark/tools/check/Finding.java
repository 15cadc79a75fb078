package io.tidemark.tools.check;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Tenths;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The result of a check, formatted as the Monitoring Plugins Development Guidelines require: one
 * line, performance data after a vertical bar, and the level as the exit code.
 *
 * @param check the check's name, such as {@code lag}
 * @param summary the human-readable text
 * @param measures the performance data
 */
record Finding(String check, Level level, String summary, List<Measure> measures) {

  /** The severity. */
  enum Level {
    OK(0),
    WARNING(1),
    CRITICAL(2),
    UNKNOWN(3);

    /** The exit code for an invalid command line or an internal error. */
    static final int UNKNOWN_CODE = 3;

    private final int code;

    Level(int code) {
      this.code = code;
    }

    int code() {
      return code;
    }

    Level or(Level other) {
      return other.code > code ? other : this;
    }
  }

  /** The values above which a check is a warning or critical. */
  record Thresholds(double warning, double critical) {

    /**
     * @throws IllegalArgumentException if {@code warning} is above {@code critical}
     */
    Thresholds {
      if (!(warning <= critical)) {
        throw new IllegalArgumentException(
            "--warning %s is above --critical %s"
                .formatted(Tenths.plain(warning), Tenths.plain(critical)));
      }
    }

    Level of(double value) {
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
  record Measure(String label, double value, String unit, Thresholds thresholds) {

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

  Finding {
    measures = List.copyOf(measures);
  }

  static Finding unknown(String check, String why) {
    return new Finding(check, Level.UNKNOWN, why, List.of());
  }

  /** Prints the finding and returns its exit code. */
  int print(CommandSpec spec, ClientOptions client) {
    CommandOutput.print(spec, client.output() == ClientOptions.Output.JSON ? json() : line());
    return level.code();
  }

  private String line() {
    String performance = measures.stream().map(Measure::toString).collect(Collectors.joining(" "));
    return "TIDEMARK %s %s - %s%s"
        .formatted(
            check.toUpperCase(Locale.ROOT),
            level,
            summary,
            performance.isEmpty() ? "" : " | " + performance);
  }

  private String json() {
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("check", check);
    json.put("level", level.name().toLowerCase(Locale.ROOT));
    json.put("summary", summary);
    for (Measure measure : measures) {
      json.withArray("measures")
          .addObject()
          .put("label", measure.label())
          .put("value", Tenths.rounded(measure.value()))
          .put("unit", measure.unit())
          .put("warning", Tenths.rounded(measure.thresholds().warning()))
          .put("critical", Tenths.rounded(measure.thresholds().critical()));
    }
    return json.toString();
  }
}
