package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Checks that no ID is received twice in a run, across nodes, restarts and restores, and that each
 * response has the requested count. IDs are compared within one line or kind.
 */
public final class Unique implements Checker {
  /**
   * Operations that produce IDs: on nodes, and on external generators with leased worker numbers.
   */
  private static final Set<String> OF = Set.of("generate", "stamp");

  private final Map<String, IdTable> tables = new TreeMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("unique");
  private final Map<Integer, Integer> counts = new HashMap<>();
  private long requests;

  @Override
  public String name() {
    return "unique";
  }

  @Override
  public void observe(Operation operation) {
    if (!OF.contains(operation.f())) {
      return;
    }
    if (operation.type() == Operation.Type.INVOKE) {
      requests++;
      counts.put(operation.process(), operation.value().path("count").asInt(-1));
      return;
    }
    int count = counts.getOrDefault(operation.process(), -1);
    counts.remove(operation.process());
    if (operation.type() == Operation.Type.OK) {
      String line = operation.value().path("line").asString();
      int given = operation.value().path("ids").size();
      if (count >= 0 && given != count) {
        findings.violation(
            "operation %d of %s has %d IDs of %s, but %d were requested"
                .formatted(operation.index(), operation.node(), given, line, count));
      }
      IdTable table = tables.computeIfAbsent(line, name -> new IdTable());
      int index = Math.toIntExact(operation.index());
      for (JsonNode id : operation.value().path("ids")) {
        int before = table.add(id.asString(), index);
        if (before >= 0) {
          findings.violation(
              "%s of %s in operation %d of %s was issued before, in operation %d"
                  .formatted(id.asString(), line, index, operation.node(), before));
        }
      }
    }
  }

  @Override
  public Verdict verdict() {
    long all = 0;
    for (Map.Entry<String, IdTable> table : tables.entrySet()) {
      findings.figure("ids." + table.getKey(), table.getValue().size());
      all += table.getValue().size();
    }
    findings.figure("ids", all);
    findings.figure("asked", requests);
    if (all == 0) {
      findings.unknown("no ID was issued");
    }
    return findings.verdict();
  }
}
