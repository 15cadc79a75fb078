package io.tidemark.tools.output;

import io.tidemark.http.csv.CsvFormat;
import io.tidemark.tools.client.MayBeEmpty;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options of commands that write CSV. */
public final class CsvOptions {

  @Spec(Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--excel",
      description =
          "Write CSV for a spreadsheet, which then shows accents, leading zeros and formulas as"
              + " they are.")
  private boolean excel;

  @MayBeEmpty
  @Option(
      names = "--separator",
      paramLabel = "SEPARATOR",
      description =
          "The CSV separator, by name or as a character: "
              + CsvFormat.SEPARATORS
              + " (default: comma).")
  private @Nullable String separator;

  /** Returns whether any of the options was given. */
  public boolean isGiven() {
    return excel || separator != null;
  }

  /**
   * Returns the selected format.
   *
   * @throws ParameterException if the separator is not a usual one
   */
  public CsvFormat format() {
    return new CsvFormat(
        CsvFormat.separatorOf(separator == null ? "comma" : separator)
            .orElseThrow(() ->
                new ParameterException(
                    spec.commandLine(), "--separator must be " + CsvFormat.SEPARATORS)),
        excel);
  }
}
