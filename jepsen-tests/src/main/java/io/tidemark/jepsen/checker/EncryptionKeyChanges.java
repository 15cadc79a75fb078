package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a run with encryption completed a rotation of each key, and that no node has data in
 * clear or under a former key at the end.
 */
public final class EncryptionKeyChanges implements Checker {
  /** The operation that records a request to enable or rotate, and its HTTP status. */
  public static final String REQUESTED = "key-requested";

  /** The operation that records a change which all nodes have completed. */
  public static final String COMPLETED = "key-changed";

  /** The operation that records the status at the end of the run. */
  public static final String LAST_STATUS = "key-status";

  public static final String DATA = "data";
  public static final String MASTER = "master";
  public static final List<String> ROTATIONS = List.of(DATA, MASTER);

  private final Verdict.Findings findings = new Verdict.Findings("encryption");
  private final Map<String, Long> counts = new TreeMap<>();
  private boolean encrypted;
  private @Nullable JsonNode lastStatus;

  @Override
  public String name() {
    return "encryption";
  }

  @Override
  public void observe(Operation operation) {
    JsonNode value = operation.value();
    switch (operation.f()) {
      case "begin" -> encrypted |= value.path("encryption").asBoolean();
      case REQUESTED -> {
        int status = value.path("status").asInt();
        count(status / 100 == 2 ? "accepted" : "not_accepted", 1);
        if (status == 500) {
          findings.violation("a key change failed with an internal error: " + value);
        }
      }
      case COMPLETED -> {
        count("completed." + value.path("change").asString(), 1);
        count("completed_under_load", value.path("under_load").asBoolean() ? 1 : 0);
        count("dropped_keys", value.path("dropped_keys").asLong());
      }
      case LAST_STATUS -> lastStatus = value;
      default -> {}
    }
  }

  private void count(String figure, long more) {
    counts.merge(figure, more, Long::sum);
  }

  @Override
  public Verdict verdict() {
    counts.forEach(findings::figure);
    if (!encrypted) {
      return findings.verdict();
    }
    if (lastStatus == null) {
      findings.unknown("the status was not read at the end");
      return findings.verdict();
    }
    if (!lastStatus.path("enabled").asBoolean() || !lastStatus.path("complete").asBoolean()) {
      findings.violation("encryption is not complete at the end: " + lastStatus);
    }
    for (String key : ROTATIONS) {
      if (!counts.containsKey("completed." + key)) {
        findings.violation("no rotation of the %s key completed".formatted(key));
      }
    }
    return findings.verdict();
  }
}
