package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Availability;
import io.tidemark.jepsen.checker.Bounded;
import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Corruption;
import io.tidemark.jepsen.checker.EncryptionKeyChanges;
import io.tidemark.jepsen.checker.Exits;
import io.tidemark.jepsen.checker.Harness;
import io.tidemark.jepsen.checker.Monitoring;
import io.tidemark.jepsen.checker.Recovery;
import io.tidemark.jepsen.checker.SameState;
import io.tidemark.jepsen.checker.Sickness;
import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.history.History;
import io.tidemark.jepsen.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Runs the checkers on a run, using only the history in its folder. */
final class Analysis {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String RESULTS = "results.json";

  private Analysis() {}

  /**
   * The run being checked.
   *
   * @param again the {@code test} options that repeat the run
   */
  record Subject(String workload, String faults, long seed, String again) {

    static Subject of(TestPlan plan) {
      return new Subject(plan.workload(), plan.faultsText(), plan.seed(), plan.options());
    }

    private static Subject in(JsonNode results) {
      return new Subject(
          results.path("workload").asString(),
          results.path("faults").asString(),
          results.path("seed").asLong(),
          results.path("again").asString());
    }
  }

  /** Runs the checkers and writes {@code results.json}. */
  static List<Verdict> pass(Path directory, Subject subject) throws IOException {
    List<Checker> checkers = new ArrayList<>(Workloads.of(subject.workload()).checkers());
    checkers.addAll(
        List.of(
            new Harness(),
            new SameState(),
            new Availability(),
            new Recovery(),
            new Monitoring(),
            new Sickness(),
            new Corruption(),
            new EncryptionKeyChanges(),
            new Exits(),
            new Bounded()));
    History.read(directory, operation -> checkers.forEach(c -> c.observe(operation)));
    List<Verdict> verdicts = checkers.stream().map(Checker::verdict).toList();
    ObjectNode results = JSON.createObjectNode();
    results.put("valid", verdicts.stream().allMatch(Verdict::isValid));
    results.put("workload", subject.workload());
    results.put("faults", subject.faults());
    results.put("seed", subject.seed());
    results.put("again", subject.again());
    results.set("checkers", JSON.valueToTree(verdicts));
    JSON.writerWithDefaultPrettyPrinter().writeValue(directory.resolve(RESULTS).toFile(), results);
    return verdicts;
  }

  /**
   * Checks an earlier run again with the current checkers.
   *
   * @throws IOException if there is no such run
   */
  static List<Verdict> passAgain(Path directory) throws IOException {
    Subject subject = Subject.in(before(directory));
    if (!Files.exists(directory.resolve(History.JSON_FILE))) {
      throw new IOException("the history of %s was deleted".formatted(directory));
    }
    return pass(directory, subject);
  }

  /** The seed of a run that was judged. */
  static long seed(Path directory) throws IOException {
    return before(directory).path("seed").asLong();
  }

  private static JsonNode before(Path directory) throws IOException {
    Path file = directory.resolve(RESULTS);
    if (!Files.exists(file)) {
      throw new IOException(
          "%s is not the folder of a run: it has no %s".formatted(directory, RESULTS));
    }
    return JSON.readTree(file.toFile());
  }
}
