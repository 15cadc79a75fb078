package io.tidemark.jepsen.checker;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a revoked or rotated key is rejected: immediately by the nodes that the response
 * confirmed, and by the others once they may no longer use their earlier state.
 */
public final class Revoked implements Checker {
  private static final long HOLD_NANOS = 60_000_000_000L;

  private final Map<String, Ended> ended = new HashMap<>();
  private final Map<Integer, Boolean> tooLate = new HashMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("revoked");
  private long tried;
  private long used;

  private record Ended(long nanos, Set<String> nodes) {

    boolean isOn(String node, long now) {
      return nodes.contains(node) || now - nanos > HOLD_NANOS;
    }
  }

  @Override
  public String name() {
    return "revoked";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "revoke-key", "rotate-key" -> end(operation);
      case "use-key" -> use(operation);
      default -> {}
    }
  }

  private void end(Operation operation) {
    if (operation.type() == Operation.Type.OK) {
      Set<String> nodes = new HashSet<>();
      for (JsonNode node : operation.value().path("in_force_on")) {
        nodes.add(node.asText());
      }
      ended.putIfAbsent(
          operation.value().path("key").asText(), new Ended(operation.nanos(), nodes));
    }
  }

  private void use(Operation operation) {
    String key = operation.value().path("key").asText();
    if (operation.type() == Operation.Type.INVOKE) {
      Ended end = ended.get(key);
      boolean late = end != null && end.isOn(String.valueOf(operation.node()), operation.nanos());
      tried += late ? 1 : 0;
      tooLate.put(operation.process(), late);
      return;
    }
    boolean late = Boolean.TRUE.equals(tooLate.remove(operation.process()));
    if (operation.type() == Operation.Type.OK) {
      used++;
      if (late) {
        findings.violation(
            "operation %d: %s accepted key %s after it was invalidated there"
                .formatted(operation.index(), operation.node(), key));
      }
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("ended", ended.size());
    findings.figure("tried_after", tried);
    findings.figure("used", used);
    if (tried == 0 || used == 0) {
      findings.unknown("%d uses, and %d of invalidated keys".formatted(used, tried));
    }
    return findings.verdict();
  }
}
