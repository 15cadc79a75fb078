package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a node exits on its own only for a reason that the fault explains, and never because
 * of inconsistent state or an internal error.
 */
public final class Exits implements Checker {
  /** Exit codes allowed when a node's files were replaced: all except inconsistent state. */
  private static final Set<Integer> OF_OTHER_FILES = Set.of(70, 72, 73, 74, 75, 76);

  /** The log or the live store can't be written. */
  private static final Set<Integer> OF_A_FULL_DISK = Set.of(70, 73);

  /** Raft shuts itself down in a process that was paused. */
  private static final Set<Integer> OF_A_PAUSE = Set.of(75);

  /** The JVM aborts if it can't start a thread or reserve direct memory. */
  private static final Set<Integer> OF_EXHAUSTION = Set.of(134);

  /** An entry of the log is not authentic. */
  private static final Set<Integer> OF_TAMPERING = Set.of(70);

  /** A copy of a disk may need a master key that was dropped after the copy was made. */
  private static final Set<Integer> OF_AN_OLDER_DISK = Set.of(77);

  /** The node refused to start because its files were corrupt or stale. */
  private static final Set<Integer> REFUSED = Set.of(1, 6);

  /** A signal caused by structural corruption of the live store. */
  private static final Set<Integer> OF_DAMAGE = Set.of(134, 135, 139);

  /** The live store is corrupt. */
  private static final int STORE_FAILED = 73;

  /** The node refused to start because its files were stale. */
  public static final int CONFLICT = 6;

  private final Verdict.Findings findings = new Verdict.Findings("exits");
  private final TreeMap<Integer, Integer> counts = new TreeMap<>();
  private final TreeMap<String, Integer> byFault = new TreeMap<>();
  private final TreeMap<String, Long> slowestMillis = new TreeMap<>();

  @Override
  public String name() {
    return "exits";
  }

  @Override
  public void observe(Operation operation) {
    if (!operation.f().equals("exit")) {
      return;
    }
    int code = operation.value().path("code").asInt();
    counts.merge(code, 1, Integer::sum);
    boolean damaged = operation.value().path("damaged").asBoolean();
    String fault = operation.value().path("fault").asString();
    byFault.merge(fault, 1, Integer::sum);
    slowestMillis.merge(fault, operation.value().path("after_millis").asLong(), Math::max);
    if (!reasons(fault).contains(code) && !(damaged && isOfDamage(fault, code))) {
      findings.violation(
          "%s ended with exit code %d under %s in operation %d: %s"
              .formatted(
                  operation.node(),
                  code,
                  fault,
                  operation.index(),
                  operation.value().path("said")));
    }
  }

  /** Returns the exit codes that a fault explains, besides those of damaged files. */
  private static Set<Integer> reasons(String fault) {
    if (fault.startsWith("disk-full")) {
      return OF_A_FULL_DISK;
    }
    return switch (fault) {
      case "tamper-log" -> OF_TAMPERING;
      case "no-threads-failover", "no-threads-hand-over", "no-direct-memory" -> OF_EXHAUSTION;
      case "older-disk" -> OF_AN_OLDER_DISK;
      default -> fault.startsWith("pause-") ? OF_A_PAUSE : Set.of();
    };
  }

  private static boolean isOfDamage(String fault, int code) {
    return switch (fault) {
      case "outdated-page" -> code == STORE_FAILED;
      case "older-volume" -> code == CONFLICT || OF_AN_OLDER_DISK.contains(code);
      default ->
          OF_OTHER_FILES.contains(code) || REFUSED.contains(code) || OF_DAMAGE.contains(code);
    };
  }

  @Override
  public Verdict verdict() {
    counts.forEach((code, count) -> findings.figure("exit_" + code, count));
    byFault.forEach((fault, count) -> findings.figure("exits." + fault, count));
    slowestMillis.forEach((fault, millis) -> findings.figure("slowest_ms." + fault, millis));
    return findings.verdict();
  }
}
