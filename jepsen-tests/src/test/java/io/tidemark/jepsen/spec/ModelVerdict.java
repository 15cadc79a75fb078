package io.tidemark.jepsen.spec;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of checking a model with TLC.
 *
 * @param complete whether every reachable state was visited without a violation
 * @param refuted the invariant or property for which TLC found a counterexample
 * @param distinctStates the number of states visited; empty if TLC did not finish
 * @param output TLC's full output, including any counterexample
 */
record ModelVerdict(
    boolean complete, Optional<String> refuted, OptionalLong distinctStates, Path output) {

  private static final String NO_ERROR = "Model checking completed. No error has been found.";
  private static final Pattern REFUTED =
      Pattern.compile("Error: (?:Invariant|Action property) (\\w+) is violated\\.");
  private static final Pattern TOTAL =
      Pattern.compile("(?m)^[\\d,]+ states generated, ([\\d,]+) distinct states found, ");

  /**
   * Parses TLC's output.
   *
   * @param exitCode TLC's exit code; 0 if it found no violation
   */
  static ModelVerdict of(int exitCode, String printed, Path output) {
    Matcher refuted = REFUTED.matcher(printed);
    Matcher total = TOTAL.matcher(printed);
    return new ModelVerdict(
        exitCode == 0 && printed.contains(NO_ERROR),
        refuted.find() ? Optional.of(refuted.group(1)) : Optional.empty(),
        total.find()
            ? OptionalLong.of(Long.parseLong(total.group(1).replace(",", "")))
            : OptionalLong.empty(),
        output);
  }
}
