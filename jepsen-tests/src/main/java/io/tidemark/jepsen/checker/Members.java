package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that an added node appears in every later member list, on any node, until its removal is
 * requested, and vice versa. Assumes that one operator adds and removes a single node.
 *
 * <p>A node lists the members without a quorum, so its list may be stale while a fault affects it.
 */
public final class Members implements Checker {
  private final Map<Integer, Long> statesAtRequest = new HashMap<>();
  private final Set<String> affected = new HashSet<>();
  private final Verdict.Findings findings = new Verdict.Findings("members");
  private String name = "";

  /** Whether the node is a member; null while that may change or is unknown. */
  private @Nullable Boolean in;

  /** Incremented whenever {@link #in} changes. */
  private long state;

  private long changes;
  private long compared;

  @Override
  public String name() {
    return "members";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "add-member" -> change(operation, true);
      case "remove-member" -> change(operation, false);
      case "members" -> read(operation);
      case "fault", "wounded" -> markAffected(operation.value().path("nodes"));
      case "recovered" -> affected.clear();
      default -> {}
    }
  }

  private void markAffected(JsonNode nodes) {
    affected.clear();
    nodes.forEach(node -> affected.add(node.asString()));
  }

  private void change(Operation operation, boolean becomes) {
    name = operation.value().path("name").asString();
    // A rejected request had no effect, but the previous state is not tracked.
    in = operation.type() == Operation.Type.OK ? becomes : null;
    state++;
    if (operation.type() == Operation.Type.OK) {
      changes++;
    }
  }

  private void read(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      if (!affected.contains(operation.node())) {
        statesAtRequest.put(operation.process(), state);
      }
      return;
    }
    Long since = statesAtRequest.remove(operation.process());
    Boolean isIn = in;
    if (operation.type() != Operation.Type.OK || isIn == null || since == null || since != state) {
      return;
    }
    compared++;
    boolean listed = false;
    for (JsonNode member : operation.value().path("names")) {
      listed |= member.asString().equals(name);
    }
    if (listed != isIn) {
      findings.violation(
          "operation %d of %s: %s is %s, but the member list has %s"
              .formatted(
                  operation.index(),
                  operation.node(),
                  name,
                  isIn ? "a member" : "no member",
                  operation.value().path("names")));
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("changes", changes);
    findings.figure("compared", compared);
    if (changes < 2 || compared == 0) {
      findings.unknown("%d changes, and %d lists to compare".formatted(changes, compared));
    }
    return findings.verdict();
  }
}
