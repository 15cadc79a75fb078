package io.tidemark.node.random;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A script that broke a guarantee.
 *
 * @param script ends with the step after which that was noticed
 * @param trace its requests and their results
 */
record Failure(Script script, List<String> trace, Throwable thrown) {
  /** Longer than a node remembers that a reservation was refused. */
  private static final long STEP_MILLIS = 250;

  /** Runs a script, with all checks after each step that may have changed the state. */
  static Optional<Failure> of(Script script, Machine machine) {
    List<String> trace = new ArrayList<>();
    int begun = 0;
    try (Cluster cluster = new Cluster(script, machine, trace)) {
      cluster.form();
      for (Step step : script.steps()) {
        begun++;
        cluster.clock.pass(STEP_MILLIS);
        cluster.clock.requestBegins();
        step.run(cluster.client());
        cluster.log().settle();
        if (cluster.takeChanged()) {
          new Reads(cluster.client()).check();
          cluster.backups.checkRestores(cluster);
        }
      }
      cluster.backups.checkFile(cluster);
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(new Failure(script.with(script.steps().subList(0, begun)), trace, e));
    }
  }

  String signature() {
    return Violation.signature(thrown);
  }

  /** Returns the same failure with a script from which no step can be removed. */
  Failure shrunk(Machine machine) {
    Failure best = orWith(script.inMemory(), machine);
    best = best.orWith(best.script.atLatestLevel(), machine);
    for (int before = Integer.MAX_VALUE; best.script.steps().size() < before; ) {
      best = best.withoutOvertaking(machine);
      before = best.script.steps().size();
      for (int chunk = Math.max(1, before / 4); chunk > 0; chunk /= 2) {
        for (int from = best.script.steps().size() - chunk; from >= 0; from -= chunk) {
          best = best.orReplacing(from, chunk, List.of(), machine);
        }
      }
    }
    return best;
  }

  private Failure withoutOvertaking(Machine machine) {
    Failure best = this;
    for (int i = script.steps().size() - 1; i >= 0; i--) {
      if (script.steps().get(i) instanceof Step.Overtaken(Step slow, Step fast)) {
        best = best.orReplacing(i, 1, List.of(fast, slow), machine);
      }
    }
    return best;
  }

  private Failure orReplacing(int from, int count, List<Step> replacement, Machine machine) {
    if (from + count > script.steps().size()) {
      return this;
    }
    List<Step> steps = new ArrayList<>(script.steps());
    steps.subList(from, from + count).clear();
    steps.addAll(from, replacement);
    return orWith(script.with(steps), machine);
  }

  private Failure orWith(Script simpler, Machine machine) {
    return of(simpler, machine).filter(other -> other.signature().equals(signature())).orElse(this);
  }

  AssertionError asError() {
    return new AssertionError(
        "%s%nRepeat with -Dtidemark.test.random.seed=%d. At feature level %d, %s:%n  %s"
            .formatted(
                signature(),
                script.seed(),
                script.level(),
                script.onDisk() ? "on disk" : "in memory",
                String.join(System.lineSeparator() + "  ", trace)),
        thrown);
  }
}
