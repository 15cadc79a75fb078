package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a request sent after a value was received returns a larger value, on any node.
 * Applies to lines of mode {@code monotonic} and, with equality allowed, to reads of high-water
 * marks. A read of the next value and a successful raise count as the receipt of the value before.
 *
 * <p>Operations arrive in time order, so it is enough to keep, for each one in flight, the largest
 * value received before it began.
 */
public final class Rising implements Checker {
  /** The operation that learns the next value of a line by reading it. */
  public static final String NEXT = "next";

  /** The operation that makes a value the next one. It has the same fields as {@link #NEXT}. */
  public static final String RAISE = "raise";

  private final String f;
  private final String linesPrefix;
  private final boolean strictly;
  private final Map<String, Long> largest = new TreeMap<>();
  private final Map<Integer, Long> floors = new HashMap<>();
  private final Verdict.Findings findings;
  private final BusySpells busySpells = new BusySpells();
  private long compared;
  private long reads;
  private long raises;

  private Rising(String name, String f, String linesPrefix, boolean strictly) {
    this.f = f;
    this.linesPrefix = linesPrefix;
    this.strictly = strictly;
    this.findings = new Verdict.Findings(name);
    this.name = name;
  }

  private final String name;

  /** Returns a checker for the values of monotonic lines, selected by name prefix. */
  public static Rising monotonic(String linesPrefix) {
    return new Rising("monotonic", "generate", linesPrefix, true);
  }

  /** Returns a checker for the high-water marks in linearizable reads. */
  public static Rising marks() {
    return new Rising("marks-rise", "mark", "", false);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void observe(Operation operation) {
    String line = operation.value().path("line").asString("");
    boolean next = strictly && (operation.f().equals(NEXT) || operation.f().equals(RAISE));
    if (!(next || operation.f().equals(f)) || !line.startsWith(linesPrefix)) {
      return;
    }
    switch (operation.type()) {
      case INVOKE -> floors.put(operation.process(), largest.getOrDefault(line, Long.MIN_VALUE));
      case OK -> {
        if (next) {
          learntNext(operation, line);
        } else {
          received(operation, line);
        }
      }
      case FAIL, INFO -> floors.remove(operation.process());
    }
  }

  private void learntNext(Operation operation, String line) {
    Long floor = floors.remove(operation.process());
    long next = operation.value().path("next").asLong();
    if (floor == null || next <= floor) {
      findings.violation(
          "%d of %s is next in operation %d of %s, though %d was passed before"
              .formatted(next, line, operation.index(), operation.node(), floor));
    }
    largest.merge(line, next - 1, Math::max);
    if (operation.f().equals(RAISE)) {
      raises++;
    } else {
      reads++;
    }
  }

  private void received(Operation operation, String line) {
    Long floor = floors.remove(operation.process());
    long last = Long.MIN_VALUE;
    for (JsonNode id : operation.value().path("ids")) {
      long value = Long.parseLong(id.asString());
      if (floor == null || value < floor || (strictly && value == floor)) {
        findings.violation(
            "%d of %s in operation %d of %s, though %d was passed before it was requested"
                .formatted(value, line, operation.index(), operation.node(), floor));
      }
      if (strictly && value <= last) {
        findings.violation(
            "%d of %s comes after %d in operation %d"
                .formatted(value, line, last, operation.index()));
      }
      last = value;
      compared++;
    }
    largest.merge(line, last, Math::max);
    busySpells.served(operation, line);
  }

  @Override
  public Verdict verdict() {
    findings.figure("compared", compared);
    if (strictly) {
      findings.figure("reads", reads);
      findings.figure("raises", raises);
      findings.figure("busy_spells", busySpells.count());
    }
    if (compared < 2) {
      findings.unknown("there was nothing to compare");
    }
    return findings.verdict();
  }
}
