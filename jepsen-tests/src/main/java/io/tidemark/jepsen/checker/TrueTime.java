package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the time in an ID of the kind {@code timestamp} is within two seconds of its request.
 * A wrong clock or a restore may lead a line further ahead, by a bounded time. It then stays there
 * until the true time has caught up. Nothing may make an ID late.
 */
public final class TrueTime implements Checker {

  private static final int COUNTER_BITS = 18;
  private static final long TOLERANCE_MILLIS = 2_000;

  /** How far ahead a process that has just started trusts its clock. */
  private static final long CLOCK_LEAD_MILLIS = 19_000;

  /** How far ahead of replicated time a range can end. */
  private static final long RESTORE_LEAD_MILLIS = 60_000;

  private final String linesPrefix;
  private final Verdict.Findings findings = new Verdict.Findings("true-time");
  private final Map<Integer, Long> sentMillis = new HashMap<>();
  private long beganMillis = -1;

  /** The lead that the fault in progress allows. */
  private long leadMillis;

  /** The time up to which earlier faults may have led a line. */
  private long ledUntilMillis;

  private long compared;
  private long comparedStrictly;
  private long aheadMillis;
  private long strictlyAheadMillis;
  private long behindMillis;

  public TrueTime(String linesPrefix) {
    this.linesPrefix = linesPrefix;
  }

  @Override
  public String name() {
    return "true-time";
  }

  @Override
  public void observe(Operation operation) {
    JsonNode value = operation.value();
    long elapsedMillis = operation.nanos() / 1_000_000;
    long now = beganMillis + elapsedMillis;
    switch (operation.f()) {
      case "begin" -> beganMillis = value.path("wall_millis").asLong() - elapsedMillis;
      case "fault" -> leadMillis = leadOf(value.path("name").asString());
      case "recovered" -> {
        ledUntilMillis = Math.max(ledUntilMillis, now + leadMillis);
        leadMillis = 0;
      }
      case "generate" -> {
        if (operation.type() == Operation.Type.INVOKE) {
          sentMillis.put(operation.process(), now);
        } else if (operation.type() == Operation.Type.OK
            && value.path("line").asString().startsWith(linesPrefix)) {
          check(operation, sentMillis.getOrDefault(operation.process(), now), now);
        }
      }
      default -> {}
    }
  }

  private static long leadOf(String fault) {
    if (fault.startsWith("restore-") || fault.equals("wipe-two")) {
      return RESTORE_LEAD_MILLIS;
    }
    return fault.contains("clock-") && !fault.endsWith("-behind") ? CLOCK_LEAD_MILLIS : 0;
  }

  private void check(Operation operation, long sent, long received) {
    long latest = Math.max(received + leadMillis, ledUntilMillis);
    for (JsonNode id : operation.value().path("ids")) {
      long millis = Long.parseLong(id.asString()) >> COUNTER_BITS;
      compared++;
      aheadMillis = Math.max(aheadMillis, millis - received);
      behindMillis = Math.max(behindMillis, sent - millis);
      if (latest == received) {
        comparedStrictly++;
        strictlyAheadMillis = Math.max(strictlyAheadMillis, millis - received);
      }
      if (millis > latest + TOLERANCE_MILLIS || millis < sent - TOLERANCE_MILLIS) {
        findings.violation(
            "%s in operation %d of %s is %d ms %s"
                .formatted(
                    id.asString(),
                    operation.index(),
                    operation.node(),
                    millis > latest ? millis - received : sent - millis,
                    millis > latest ? "ahead of its response" : "behind its request"));
      }
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("compared", compared);
    findings.figure("compared_with_right_clocks", comparedStrictly);
    findings.figure("ahead_ms", aheadMillis);
    findings.figure("ahead_with_right_clocks_ms", strictlyAheadMillis);
    findings.figure("behind_ms", behindMillis);
    if (comparedStrictly == 0 || beganMillis < 0) {
      findings.unknown("no timestamp was read while the clocks were right");
    }
    return findings.verdict();
  }
}
