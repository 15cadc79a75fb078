package io.tidemark.jepsen.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Builds histories for tests. Each operation takes a millisecond. */
final class HistoryBuilder {
  private static final JsonMapper JSON = new JsonMapper();
  private static final long STEP_NANOS = 1_000_000;

  private final List<Operation> operations = new ArrayList<>();
  private long nanos;

  static HistoryBuilder history() {
    return new HistoryBuilder();
  }

  static void expect(Verdict.Validity expected, Checker checker, HistoryBuilder history) {
    Verdict verdict = history.checkedBy(checker);
    assertEquals(expected, verdict.validity(), verdict::toString);
  }

  HistoryBuilder invoke(int process, String node, String f, String value) {
    return add(process, Operation.Type.INVOKE, f, node, value, null);
  }

  HistoryBuilder ok(int process, String node, String f, String value) {
    return add(process, Operation.Type.OK, f, node, value, null);
  }

  HistoryBuilder fail(int process, String node, String f, String value) {
    return add(process, Operation.Type.FAIL, f, node, value, "503 no_quorum");
  }

  HistoryBuilder notFound(int process, String node, String f, String value) {
    return add(process, Operation.Type.FAIL, f, node, value, "404 not_found");
  }

  HistoryBuilder info(int process, String node, String f, String value) {
    return add(process, Operation.Type.INFO, f, node, value, "timed out");
  }

  HistoryBuilder nemesis(String f, String value) {
    return add(Operation.NEMESIS, Operation.Type.INFO, f, null, value, null);
  }

  HistoryBuilder probe(String node, boolean ready, int plain, int durable, int durableMillis) {
    return monitor(
        Observations.PROBE,
        node,
        "{'ready':%b,'plain':%d,'durable':%d,'durable_millis':%d}"
            .formatted(ready, plain, durable, durableMillis));
  }

  HistoryBuilder findings(String node, String findings) {
    return monitor(Observations.FINDINGS, node, "{'findings':[%s]}".formatted(findings));
  }

  HistoryBuilder scrape(String node, int liveness, int metrics) {
    return monitor(
        Observations.SCRAPE, node, "{'liveness':%d,'metrics':%d}".formatted(liveness, metrics));
  }

  HistoryBuilder leader(String node, int term) {
    return monitor(Observations.LEADER, node, "{'leader':'%s','term':%d}".formatted(node, term));
  }

  private HistoryBuilder monitor(String f, String node, String value) {
    return add(Operation.NEMESIS, Operation.Type.INFO, f, node, value, null);
  }

  /** Records a successful request for IDs. */
  HistoryBuilder issue(int process, String node, String line, String... ids) {
    String request = "{'line':'%s'}".formatted(line);
    return invoke(process, node, "generate", request).ok(process, node, "generate", ids(line, ids));
  }

  static String ids(String line, String... ids) {
    return "{'line':'%s','ids':['%s']}".formatted(line, String.join("','", ids));
  }

  HistoryBuilder passes(long seconds) {
    nanos += seconds * 1_000_000_000L;
    return this;
  }

  private HistoryBuilder add(
      int process,
      Operation.Type type,
      String f,
      @org.jspecify.annotations.Nullable String node,
      String value,
      @org.jspecify.annotations.Nullable String error) {
    nanos += STEP_NANOS;
    operations.add(
        new Operation(operations.size(), nanos, process, type, f, node, json(value), error));
    return this;
  }

  private static JsonNode json(String value) {
    return JSON.readTree(value.replace('\'', '"'));
  }

  Verdict checkedBy(Checker checker) {
    operations.forEach(checker::observe);
    return checker.verdict();
  }
}
