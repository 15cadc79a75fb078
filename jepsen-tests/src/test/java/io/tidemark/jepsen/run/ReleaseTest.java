package io.tidemark.jepsen.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.nemesis.Fault;
import io.tidemark.jepsen.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The requirements of release runs, and how they are reported. */
final class ReleaseTest {

  private static List<Verdict> measured(Number millis) {
    return List.of(
        new Verdict("recovery", Verdict.Validity.VALID, Map.of("max_ms", millis), List.of()));
  }

  @Test
  void aMeasurementIsComparedWithItsBound() {
    ReleaseRequirement atMost = ReleaseRequirement.atMost("recovery", "max_ms", 5_000);
    assertTrue(atMost.isMet(measured(5_000)));
    assertFalse(atMost.isMet(measured(5_000.1)));
    ReleaseRequirement atLeast = ReleaseRequirement.atLeast("recovery", "max_ms", 30);
    assertTrue(atLeast.isMet(measured(30)));
    assertFalse(atLeast.isMet(measured(29)));
  }

  @Test
  void aRequirementWithoutAMeasurementIsNotMet() {
    assertFalse(ReleaseRequirement.atMost("recovery", "other", 5_000).isMet(measured(1)));
    assertFalse(ReleaseRequirement.atMost("unique", "max_ms", 5_000).isMet(measured(1)));
  }

  @Test
  void theTableShowsTheUnmetRequirements() {
    ReleaseRun run =
        new ReleaseRun(
            "r",
            Workloads.ALL,
            3,
            0,
            true,
            Encryption.OFF,
            List.of("kill-all"),
            1,
            TestPlan.USUAL_CALM,
            1,
            1,
            1,
            List.of(
                ReleaseRequirement.atMost("recovery", "max_ms", 5_000),
                ReleaseRequirement.reported("recovery", "max_ms")));
    ReleaseTable table = new ReleaseTable();
    table.add(run, 7, measured(6_000.4));
    assertEquals(
        """
        | run | figure | measured | demanded | |
        | --- | --- | --- | --- | --- |
        | `r`, seed 7 | checkers | all valid | all valid |  |
        |  | ids | not measured |  |  |
        |  | max_ms | 6,000.4 | at most 5,000 | **missed** |
        |  | max_ms | 6,000.4 |  |  |
        """,
        table.markdown());
    assertEquals("max_ms=6000.4 missed=max_ms", ReleaseTable.figures(run, measured(6_000.4)));
  }

  @Test
  void everyReleaseRunNamesOnlyExistingFaults() {
    for (ReleaseRun run : ReleaseRun.all()) {
      assertFalse(
          TestCommand.faults(
                  run.faults(), run.workload(), run.nodes(), run.issuers(), run.encryption())
              .isEmpty(),
          run.name());
    }
  }

  @Test
  void aFaultThatIsListedTwiceIsRequiredTwiceInEachRound() {
    assertEquals(
        List.of(
            ReleaseRequirement.atLeast("recovery", "faults.twin", 4),
            ReleaseRequirement.atLeast("recovery", "faults.clone", 2)),
        ReleaseRun.usual("r", 6, List.of("twin", "clone", "twin")).demands());
  }

  @Test
  void aFaultThatWouldHaveNoEffectIsRejected() {
    assertThrows(
        IllegalArgumentException.class,
        () -> TestCommand.faults(List.of("kill-issuer"), Workloads.ALL, 3, 0, Encryption.OFF));
    assertThrows(
        IllegalArgumentException.class,
        () -> TestCommand.faults(List.of("majorities-ring"), Workloads.ALL, 3, 0, Encryption.OFF));
    assertThrows(
        IllegalArgumentException.class,
        () -> TestCommand.faults(List.of("wipe-two"), Workloads.ALL, 3, 0, Encryption.OFF));
    assertThrows(
        IllegalArgumentException.class,
        () -> TestCommand.faults(List.of("mix"), "membership", 3, 0, Encryption.FOUNDED));
    assertEquals(
        1,
        TestCommand.faults(List.of("majorities-ring"), Workloads.ALL, 5, 0, Encryption.OFF).size());
  }

  @Test
  void theMixHasOnlyTheFaultsThatFitItsEncryption() {
    List<Fault> clear = TestCommand.faults(List.of("mix"), Workloads.ALL, 3, 0, Encryption.OFF);
    List<Fault> encrypted =
        TestCommand.faults(List.of("mix"), Workloads.ALL, 3, 0, Encryption.FOUNDED);
    assertEquals(
        List.of("kill-migration"),
        clear.stream().filter(f -> !encrypted.contains(f)).map(Fault::name).toList());
    assertEquals(
        List.of("tamper-log", "kill-key-change"),
        encrypted.stream().filter(f -> !clear.contains(f)).map(Fault::name).toList());
  }

  @Test
  void aPlanIsPrintedAsTheOptionsThatReproduceIt() {
    assertEquals(
        "--workload ranges --faults kill-all,twin --in-order --faults-min 5 --faults-max 7"
            + " --calm 2 --time 60 --nodes 3 --issuers 2 --no-peer-tls --encryption midway"
            + " --clients 4 --rate 10.0 --seed 42",
        planOfFiveToSevenFaults().options());
  }

  @Test
  void aRunOutlastsItsTimeOnlyUntilItHasHadItsRequiredFaults() {
    TestPlan plan = planOfFiveToSevenFaults();
    assertTrue(plan.allowsAnotherFault(4, true));
    assertFalse(plan.allowsAnotherFault(5, true));
    assertTrue(plan.allowsAnotherFault(6, false));
    assertFalse(plan.allowsAnotherFault(7, false));
    for (ReleaseRun run : ReleaseRun.all()) {
      int ofAMix = run.name().equals("mix-short") ? 20 : 100;
      assertEquals(run.name().startsWith("mix") ? ofAMix : 0, run.faultsMin(), run.name());
    }
  }

  private static TestPlan planOfFiveToSevenFaults() {
    return new TestPlan(
        "ranges",
        TestCommand.faults(List.of("kill-all", "twin"), "ranges", 3, 0, Encryption.MIDWAY),
        true,
        5,
        7,
        TestPlan.USUAL_CALM,
        Duration.ofMinutes(1),
        3,
        2,
        false,
        Encryption.MIDWAY,
        4,
        10,
        42,
        Path.of("distribution"),
        null);
  }

  @Test
  void theRegressionListMayContainComments() {
    assertEquals(
        List.of("--seed 1"), RegressionsCommand.tests(List.of("# why", "", " --seed 1 ", "#")));
  }
}
