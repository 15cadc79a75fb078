package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a revoked or rotated key, or a deleted namespace, is rejected:
 *
 * <ol>
 *   <li>immediately by the nodes in the response's {@code in_force_on}, and by those that it leaves
 *       out of {@code still_holding};
 *   <li>by a node once it is in {@code in_force_on} of a later change;
 *   <li>by every node once it may no longer use its earlier state.
 * </ol>
 */
public final class Revoked implements Checker {
  private static final long HOLD_NANOS = 60_000_000_000L;

  private final Map<String, Ended> ended = new HashMap<>();
  private final Map<Integer, Long> changeBeganNanos = new HashMap<>();

  /** For each node, the time before which all completed changes are in force there. */
  private final Map<String, Long> inForceBeforeNanos = new HashMap<>();

  private final Map<Integer, Use> uses = new HashMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("revoked");
  private long tried;
  private long triedAfterHold;
  private long used;
  private long usedWhileHolding;

  /** A completed change, and the nodes that may not have applied it. */
  private record Ended(long nanos, Predicate<String> isHolding) {}

  /** Where a change stood on a node when a request was sent there. */
  private enum Use {
    NOT_ENDED,
    HOLDING,
    CONFIRMED,
    HOLD_OVER
  }

  @Override
  public String name() {
    return "revoked";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "revoke-key", "rotate-key", "delete-namespace" -> end(operation);
      case "use-key", "use-namespace" -> use(operation);
      default -> {}
    }
  }

  private static String subjectOf(Operation operation) {
    String kind = operation.value().has("key") ? "key" : "namespace";
    return kind + " " + operation.value().path(kind).asString();
  }

  private static Set<String> namesIn(JsonNode list) {
    Set<String> names = new HashSet<>();
    list.forEach(node -> names.add(node.asString()));
    return names;
  }

  private void end(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      changeBeganNanos.put(operation.process(), operation.nanos());
      return;
    }
    Long began = changeBeganNanos.remove(operation.process());
    if (operation.type() != Operation.Type.OK || began == null) {
      return;
    }
    Set<String> inForce = namesIn(operation.value().path("in_force_on"));
    inForce.forEach(node -> inForceBeforeNanos.merge(node, began, Math::max));
    boolean listsHolders = operation.value().has("still_holding");
    Set<String> holding = namesIn(operation.value().path("still_holding"));
    ended.putIfAbsent(
        subjectOf(operation),
        new Ended(
            operation.nanos(),
            node -> !inForce.contains(node) && (!listsHolders || holding.contains(node))));
  }

  private Use classify(Operation request) {
    Ended end = ended.get(subjectOf(request));
    String node = String.valueOf(request.node());
    if (end == null) {
      return Use.NOT_ENDED;
    }
    if (!end.isHolding().test(node) || end.nanos() < inForceBeforeNanos.getOrDefault(node, 0L)) {
      return Use.CONFIRMED;
    }
    return request.nanos() - end.nanos() > HOLD_NANOS ? Use.HOLD_OVER : Use.HOLDING;
  }

  private void use(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      Use use = classify(operation);
      tried += isTooLate(use) ? 1 : 0;
      triedAfterHold += use == Use.HOLD_OVER ? 1 : 0;
      uses.put(operation.process(), use);
      return;
    }
    Use use = uses.remove(operation.process());
    if (operation.type() == Operation.Type.OK) {
      used++;
      usedWhileHolding += use == Use.HOLDING ? 1 : 0;
      if (isTooLate(use)) {
        findings.violation(
            "operation %d: %s accepted %s after it was invalidated there"
                .formatted(operation.index(), operation.node(), subjectOf(operation)));
      }
    }
  }

  private static boolean isTooLate(@Nullable Use use) {
    return use == Use.CONFIRMED || use == Use.HOLD_OVER;
  }

  @Override
  public Verdict verdict() {
    findings.figure("ended", ended.size());
    findings.figure("tried_after", tried);
    findings.figure("tried_after_hold", triedAfterHold);
    findings.figure("used", used);
    findings.figure("used_while_holding", usedWhileHolding);
    if (tried == 0 || used == 0) {
      findings.unknown("%d uses, and %d of invalidated keys".formatted(used, tried));
    }
    return findings.verdict();
  }
}
