package io.tidemark.jepsen.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.jepsen.os.Shell;
import io.tidemark.jepsen.run.ReleaseSuite.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What counts as passed, in a real Git repository. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class ReleaseSuiteTest {
  private static final String COMMIT =
      "git add -A; git -c user.name=t -c user.email=t@localhost commit -q --no-gpg-sign -m t";
  private static final ReleasePart GOOD =
      new ReleasePart("good", "echo seed $SEED; echo MEASURED ids=3 ms=1.5, in x");
  private static final ReleasePart BAD = new ReleasePart("bad", "false; true");

  @TempDir Path root;
  private ReleaseSuite suite;

  @BeforeEach
  void createRepository() {
    shell("git init -q; mkdir jepsen-tests; echo target >.gitignore; " + COMMIT);
    suite = new ReleaseSuite(root, () -> 1.25);
  }

  private void shell(String script) {
    Shell.run("bash", "-ec", "cd \"$0\"; " + script, root.toString());
  }

  private boolean run(ReleasePart part) throws Exception {
    return suite.run(part, 7, root.resolve("target/part.log"));
  }

  @Test
  void onlyTheLatestResultIsKept() throws Exception {
    assertFalse(run(new ReleasePart("good", "false")));
    assertTrue(run(GOOD));
    assertLinesMatch(
        List.of("part\t.*", "good\tpassed\t\\w{10}\t\\d+\t7\tslowdown=1.25 ids=3 ms=1.5"),
        Files.readAllLines(root.resolve(ReleaseSuite.RESULTS)));
  }

  @Test
  void partsHoldPromisedTimesWithoutSlack() throws Exception {
    assertTrue(run(new ReleasePart("strict", "[ $STRICT_TIMES = true ]")));
  }

  @Test
  void theMachineIsNeverFasterThanTheReference() {
    // docker/test calculates with hundredths.
    assertLinesMatch(List.of("[1-9]\\d*\\.\\d\\d"), List.of(Shell.run("../packaging/slowdown")));
  }

  @Test
  void aRerunSkipsPassesUnlessNamedAndRepeatsFailuresLast() throws Exception {
    ReleasePart next = new ReleasePart("next", "true");
    run(BAD);
    run(GOOD);
    assertEquals(List.of(next, BAD), suite.due(List.of(BAD, GOOD, next), List.of(), true));
    assertEquals(List.of(GOOD), suite.due(List.of(GOOD), List.of("good"), false));
  }

  @Test
  void aPassBecomesOlderWhenMoreThanResultsAndMarkdownAreCommitted() throws Exception {
    run(GOOD);
    shell("touch README.md jepsen-tests/README.md; " + COMMIT);
    assertEquals(State.PASSED, suite.state(GOOD));
    shell("touch source; " + COMMIT);
    assertEquals(List.of(), suite.due(List.of(GOOD), List.of(), false));
    assertEquals(List.of(GOOD), suite.due(List.of(GOOD), List.of(), true));
  }

  @Test
  void nothingIsRecordedIfTheCheckoutDiffersBeforeOrAfterwards() throws Exception {
    for (String script : List.of("touch source", "rm source", "touch source; " + COMMIT)) {
      ReleasePart part = new ReleasePart("changing", script);
      assertFalse(run(part), script);
      assertEquals(State.PENDING, suite.state(part), script);
    }
  }

  @Test
  void aSkippedDockerTestFails() throws Exception {
    Path script = Path.of("../docker/test").toAbsolutePath();
    assertFalse(run(new ReleasePart("docker", "grep SKIPPED '%s' || true".formatted(script))));
  }

  @Test
  void anOutdatedOrUnknownJavaIsBlamedOnTheMachine() throws IOException {
    List<String> check = List.of("../packaging/check-machine", root.toString());
    assertUnfit(Shell.tryRun(check), "has no JAVA_VERSION_DATE");

    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    writeJavaDate(today.minusMonths(5));
    assertUnfit(Shell.tryRun(check), "lacks security fixes");

    writeJavaDate(today.minusMonths(3));
    assertEquals(0, Shell.tryRun(check).exitCode());
  }

  private void writeJavaDate(LocalDate date) throws IOException {
    Files.writeString(root.resolve("release"), "JAVA_VERSION_DATE=\"%s\"\n".formatted(date));
  }

  private static void assertUnfit(Shell.Result result, String reason) {
    assertEquals(1, result.exitCode());
    assertLinesMatch(
        List.of("This machine .not a test of the code.: UNFIT .*%s.*".formatted(reason)),
        result.output().lines().toList());
  }

  @Test
  void aMergeConflictInTheResultsIsRejected() throws Exception {
    Files.writeString(root.resolve(ReleaseSuite.RESULTS), "=======\n");
    assertThrows(IllegalArgumentException.class, () -> suite.state(GOOD));
  }

  @Test
  void aRateAppliesOnlyToTheFaultRuns() throws IOException {
    List<ReleasePart> changed = new ArrayList<>(ReleasePart.all(Path.of(".."), 3));
    changed.removeAll(ReleasePart.all(Path.of(".."), null));

    assertEquals(
        ReleaseRun.all().stream().map(ReleaseRun::name).toList(),
        changed.stream().map(ReleasePart::name).toList());
    changed.forEach(part -> assertTrue(part.script().contains(" --rate 3 "), part.script()));
  }

  @Test
  void everyPartHasItsOwnNameAndAValidScript() throws Exception {
    List<ReleasePart> parts = ReleasePart.all(Path.of(".."), null);
    assertEquals(parts.size(), parts.stream().map(ReleasePart::name).distinct().count());
    for (ReleasePart part : parts) {
      assertTrue(part.name().matches("[a-z0-9-]+"), part.name());
      Shell.run("bash", "-nc", part.script());
    }
  }
}
