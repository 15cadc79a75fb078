package io.tidemark.jepsen.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * TLC checks the formal model exhaustively, and finds a violation when any one rule is removed. A
 * check is skipped if {@code spec/passed.tsv} has its inputs' checksum.
 */
@Tag("release")
class SpecificationTest {

  private static final Path SPECIFICATIONS = Path.of("spec").toAbsolutePath();
  private static final Path BROKEN = SPECIFICATIONS.resolve("broken");
  private static final Pattern FAULT = Pattern.compile("Fault = \"([^\"]*)\"");
  private static final Pattern WHAT_HOLDS =
      Pattern.compile("(?m)^(?:INVARIANTS?|PROPERTY) [\\w ]+$");

  private final Tlc tlc = new Tlc(SPECIFICATIONS, Path.of("target", "tlc").toAbsolutePath());
  private final PassedChecks passed = new PassedChecks(SPECIFICATIONS.resolve("passed.tsv"));

  @ParameterizedTest
  @EnumSource
  void theProtocolRepeatsNoId(Model model) throws Exception {
    String configuration = Files.readString(SPECIFICATIONS.resolve(model.configuration()));

    checkIfChanged(
        model,
        model.module(),
        configuration,
        "holds in at least %d states".formatted(model.statesMin()),
        verdict -> {
          assertEquals(Optional.empty(), verdict.refuted(), verdict::toString);
          assertTrue(verdict.complete(), verdict::toString);
          assertTrue(
              verdict.distinctStates().orElseThrow() >= model.statesMin(), verdict::toString);
        });
  }

  @ParameterizedTest
  @EnumSource
  void removingARuleCausesAViolation(BrokenModel model) throws Exception {
    checkIfChanged(
        model,
        model.module(),
        broken(model),
        "refutes " + model.refutes(),
        verdict ->
            assertEquals(Optional.of(model.refutes()), verdict.refuted(), verdict::toString));
  }

  @Test
  void everyFaultThatAModuleDefinesIsChecked() throws IOException {
    Set<String> written = new TreeSet<>();
    for (String module : tlc.modules()) {
      FAULT
          .matcher(Files.readString(SPECIFICATIONS.resolve(module + ".tla")))
          .results()
          .forEach(fault -> written.add(module + ": " + fault.group(1)));
    }

    assertEquals(
        Stream.of(BrokenModel.values())
            .map(model -> model.module() + ": " + model.fault())
            .collect(Collectors.toCollection(TreeSet::new)),
        written);
  }

  /** Records a pass only on request, because a release's checks must not change the checkout. */
  private void checkIfChanged(
      Enum<?> run,
      String module,
      String configuration,
      String expectation,
      Consumer<ModelVerdict> assertions)
      throws IOException, InterruptedException {
    String name = run.name().toLowerCase(Locale.ROOT);
    String checksum = tlc.checksum(module, configuration, expectation);
    assumeFalse(passed.contains(name, checksum), name + " is unchanged since it passed");
    assertions.accept(measured(name, module, configuration));
    if (Boolean.getBoolean("golden.write")) {
      passed.put(name, checksum);
    }
  }

  private ModelVerdict measured(String name, String module, String configuration)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    ModelVerdict verdict = tlc.check(name, module, configuration);
    double seconds = (System.nanoTime() - begun) / (double) TimeUnit.SECONDS.toNanos(1);
    System.out.printf(
        Locale.ROOT,
        "MEASURED spec_%s_states=%d%nMEASURED spec_%s_seconds=%.1f%n",
        name,
        verdict.distinctStates().orElse(0),
        name,
        seconds);
    return verdict;
  }

  /** The module's small configuration, with this fault enabled and only this property checked. */
  private static String broken(BrokenModel model) throws IOException {
    String holds = model.refutes().equals("MarkRises") ? "PROPERTY " : "INVARIANT ";
    Path directory = Files.exists(BROKEN.resolve(model.configuration())) ? BROKEN : SPECIFICATIONS;
    String configuration = Files.readString(directory.resolve(model.configuration()));
    String faulty = only(FAULT, configuration, "Fault = \"%s\"".formatted(model.fault()));
    return only(WHAT_HOLDS, faulty, holds + model.refutes());
  }

  private static String only(Pattern line, String configuration, String replacement) {
    assertEquals(1, line.matcher(configuration).results().map(MatchResult::group).count());
    return line.matcher(configuration).replaceAll(replacement);
  }
}
