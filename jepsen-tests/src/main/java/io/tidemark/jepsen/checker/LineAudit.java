package io.tidemark.jepsen.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Reconciles the register of a gapless line with its gap report. Each value from 1 to the mark must
 * be exactly one of issued, cancelled, external or in another gap.
 */
public final class LineAudit {
  private static final String CANCELLED = "cancelled";

  private record Span(long first, long last, String fate) {}

  private LineAudit() {}

  /** Returns the value of an ID, which the workloads' templates print last. */
  public static long valueOf(String id) {
    return Long.parseLong(id.substring(id.lastIndexOf('-') + 1));
  }

  /** Returns the number of values that the gap report's totals account for. */
  public static long reportedTotal(JsonNode audit) {
    return audit.path("issued").asLong()
        + audit.path("unconfirmed").asLong(0)
        + audit.path("explained").asLong()
        + audit.path("unexplained").asLong()
        + audit.path("external").asLong();
  }

  /** Returns the discrepancies in an audit. */
  static List<String> discrepancies(JsonNode audit) {
    List<String> found = new ArrayList<>();
    List<Span> spans = new ArrayList<>();
    Set<Long> cancelled = new TreeSet<>();
    for (JsonNode row : audit.path("documents")) {
      long value = valueOf(row.path("id").asString());
      if (row.path("state").asString().equals(CANCELLED)) {
        cancelled.add(value);
      } else {
        spans.add(new Span(value, value, "issued"));
      }
    }
    compare(audit, "issued", spans.size(), found);
    Set<Long> cancelledGaps = new HashSet<>();
    long explained = 0;
    long unexplained = 0;
    long external = 0;
    for (JsonNode gap : audit.path("gaps")) {
      Span span =
          new Span(
              valueOf(gap.path("first").asString()),
              valueOf(gap.path("last").asString()),
              gap.path("cause").asString());
      spans.add(span);
      long count = span.last() - span.first() + 1;
      compare(gap, "count", count, found);
      if (span.fate().equals("external")) {
        external += count;
      } else if (isUnexplained(gap)) {
        unexplained += count;
      } else {
        explained += count;
      }
      for (long value = span.first(); span.fate().equals(CANCELLED) && value <= span.last(); ) {
        if (!cancelled.contains(value)) {
          found.add("%d is a cancelled gap, but no cancelled document".formatted(value));
          break;
        }
        cancelledGaps.add(value++);
      }
    }
    cancelled.removeAll(cancelledGaps);
    cancelled.forEach(
        value -> found.add("%d is a cancelled document, but no cancelled gap".formatted(value)));
    compare(audit, "explained", explained, found);
    compare(audit, "unexplained", unexplained, found);
    compare(audit, "external", external, found);
    checkCoverage(spans, audit.path("mark").asLong(), found);
    return found;
  }

  /** Returns whether a gap is one that an import skipped, and still lacks a reason. */
  static boolean isUnexplained(JsonNode gap) {
    return gap.path("cause").asString().equals("not_imported")
        && !gap.path("explained").asBoolean(true);
  }

  private static void compare(JsonNode report, String field, long listed, List<String> found) {
    long reported = report.path(field).asLong();
    if (reported != listed) {
      found.add("the report has %s=%d, but %d are listed".formatted(field, reported, listed));
    }
  }

  private static void checkCoverage(List<Span> spans, long mark, List<String> found) {
    spans.sort(Comparator.comparingLong(Span::first));
    Span previous = new Span(0, 0, "below the start");
    for (Span span : spans) {
      if (span.first() <= previous.last()) {
        found.add("%d is both %s and %s".formatted(span.first(), previous.fate(), span.fate()));
      } else if (span.first() > previous.last() + 1) {
        found.add("%d to %d are unaccounted for".formatted(previous.last() + 1, span.first() - 1));
      }
      previous = span.last() > previous.last() ? span : previous;
    }
    if (previous.last() != mark) {
      found.add("the values end at %d, but the mark is %d".formatted(previous.last(), mark));
    }
  }
}
