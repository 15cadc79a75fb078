package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures recovery for each type of fault: the time until an unaffected node completes a
 * reservation requested after the injection (and how often none did before the fault ended), the
 * time from healing until all nodes serve, and the outcomes of requests to affected nodes.
 */
public final class Recovery implements Checker {
  /** A start after a crash is late if it exceeds this, scaled by the machine's slowdown. */
  private static final double START_MILLIS_MAX = 10_000;

  private final Map<String, List<Double>> reservations = new TreeMap<>();
  private final Map<String, List<Double>> recoveries = new TreeMap<>();
  private final Map<String, long[]> affectedResponses = new TreeMap<>();
  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, Long> missed = new TreeMap<>();
  private final Map<String, Long> withoutReservation = new TreeMap<>();
  private final Map<Integer, Long> requestTimes = new HashMap<>();
  private final Set<String> affected = new HashSet<>();
  private final Verdict.Findings findings = new Verdict.Findings("recovery");
  private String fault = "";
  private double woundedMillis = -1;
  private boolean reserved;
  private double slowdown = 1;
  private double slowdownMax = 1;
  private long lateStarts;

  @Override
  public String name() {
    return "recovery";
  }

  @Override
  public void observe(Operation operation) {
    if (!operation.isOfClient()) {
      nemesis(operation);
    } else if (operation.f().equals("generate") && woundedMillis >= 0) {
      client(operation);
    }
  }

  private void nemesis(Operation operation) {
    switch (operation.f()) {
      case "wounded" -> {
        fault = operation.value().path("name").asString();
        // A fault that kills a node during some activity may miss that moment.
        boolean struck = !operation.value().path("struck").asString().equals("false");
        (struck ? counts : missed).merge(fault, 1L, Long::sum);
        woundedMillis = operation.millis();
        slowdown = operation.value().path("slowdown").asDouble(1);
        slowdownMax = Math.max(slowdownMax, slowdown);
        reserved = false;
        affected.clear();
        operation.value().path("nodes").forEach(node -> affected.add(node.asString()));
        requestTimes.clear();
      }
      case "recovered" -> {
        double millis = operation.value().path("millis").asDouble();
        recoveries.computeIfAbsent(fault, name -> new ArrayList<>()).add(millis);
        if (fault.equals("kill-all") && millis > START_MILLIS_MAX * slowdown) {
          lateStarts++;
        }
        withoutReservation.merge(fault, reserved ? 0L : 1L, Long::sum);
        woundedMillis = -1;
      }
      case "lost" -> woundedMillis = -1;
      default -> {}
    }
  }

  private void client(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      requestTimes.put(operation.process(), operation.nanos());
      return;
    }
    if (requestTimes.remove(operation.process()) == null) {
      return; // The request was sent before the fault was injected.
    }
    boolean ok = operation.type() == Operation.Type.OK;
    if (affected.contains(operation.node())) {
      affectedResponses.computeIfAbsent(fault, name -> new long[2])[ok ? 0 : 1]++;
    } else if (ok && !reserved && operation.value().path("line").asString().startsWith("m-")) {
      reserved = true;
      reservations
          .computeIfAbsent(fault, name -> new ArrayList<>())
          .add(operation.millis() - woundedMillis);
    }
  }

  @Override
  public Verdict verdict() {
    counts.forEach((name, count) -> findings.figure("faults." + name, count));
    missed.forEach((name, count) -> findings.figure("missed." + name, count));
    withoutReservation.forEach(
        (name, count) -> findings.figure("without_reservation." + name, count));
    reservations.forEach((name, millis) -> figures("reservation", name, millis));
    recoveries.forEach((name, millis) -> figures("serving", name, millis));
    affectedResponses.forEach((name, responses) -> {
      findings.figure("hurt_answered." + name, responses[0]);
      findings.figure("hurt_refused." + name, responses[1]);
    });
    if (counts.containsKey("kill-all")) {
      findings.figure("late_starts.kill-all", lateStarts);
      findings.figure("slowdown_max.kill-all", slowdownMax);
    }
    return findings.verdict();
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }

  private void figures(String what, String name, List<Double> millis) {
    findings.figure("%s_p50_ms.%s".formatted(what, name), median(millis));
    findings.figure("%s_max_ms.%s".formatted(what, name), Collections.max(millis));
  }
}
