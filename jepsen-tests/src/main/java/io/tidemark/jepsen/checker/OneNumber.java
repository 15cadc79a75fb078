package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a document has one number, however often and on whichever node it is requested; that
 * no two documents share a number; that a voided transaction has none; and that a commit naming its
 * attempt returns that attempt's numbers. The issued count that the cluster reports must lie
 * between the count received so far and the count that can have been requested.
 */
public final class OneNumber implements Checker {
  private final Map<String, String> numbers = new HashMap<>();
  private final Map<String, String> owners = new HashMap<>();
  private final Map<String, Long> requestedCounts = new HashMap<>();
  private final Set<String> voided = new HashSet<>();
  private final Map<Integer, Long> receivedBefore = new HashMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("one-number");
  private long received;
  private long wanted;
  private long retries;
  private long reports;

  @Override
  public String name() {
    return "one-number";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "number" -> number(operation);
      case "void" -> voidTransaction(operation);
      case "gaps" -> report(operation);
      default -> {}
    }
  }

  private void number(Operation operation) {
    String document = operation.value().path("document").asString();
    if (operation.type() == Operation.Type.INVOKE) {
      long count = operation.value().path("count").asLong();
      if (requestedCounts.putIfAbsent(document, count) == null) {
        wanted += count;
      }
      return;
    }
    if (operation.type() != Operation.Type.OK) {
      return;
    }
    JsonNode ids = operation.value().path("ids");
    JsonNode printed = operation.value().path("printed");
    if (!printed.isMissingNode() && !printed.equals(ids)) {
      findings.violation(
          "operation %d: a worker printed %s on %s, but its commit returned %s"
              .formatted(operation.index(), printed, document, ids));
    }
    String before = numbers.putIfAbsent(document, ids.toString());
    if (before != null) {
      retries++;
      if (!before.equals(ids.toString())) {
        findings.violation(
            "operation %d of %s gave %s the numbers %s, but it already had %s"
                .formatted(operation.index(), operation.node(), document, ids, before));
      }
      return;
    }
    if (voided.contains(document)) {
      findings.violation(
          "operation %d: %s was voided, but has the numbers %s"
              .formatted(operation.index(), document, ids));
    }
    if (ids.size() != requestedCounts.getOrDefault(document, 0L)) {
      findings.violation(
          "operation %d: %s has %d numbers, but %d were requested"
              .formatted(operation.index(), document, ids.size(), requestedCounts.get(document)));
    }
    received += ids.size();
    for (JsonNode id : ids) {
      String owner = owners.putIfAbsent(id.asString(), document);
      if (owner != null) {
        findings.violation(
            "operation %d: %s is the number of %s and of %s"
                .formatted(operation.index(), id.asString(), owner, document));
      }
    }
  }

  private void voidTransaction(Operation operation) {
    String document = operation.value().path("document").asString();
    if (operation.type() == Operation.Type.OK) {
      voided.add(document);
      if (numbers.containsKey(document)) {
        findings.violation(
            "operation %d: %s was voided after it had been committed"
                .formatted(operation.index(), document));
      }
    }
  }

  private void report(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      receivedBefore.put(operation.process(), received);
      return;
    }
    Long least = receivedBefore.remove(operation.process());
    if (operation.type() == Operation.Type.OK && least != null) {
      reports++;
      long issued = operation.value().path("issued").asLong();
      if (issued < least || issued > wanted) {
        findings.violation(
            "operation %d: %s reports %d numbers issued; %d had been received, and %d requested"
                .formatted(operation.index(), operation.node(), issued, least, wanted));
      }
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("documents", numbers.size());
    findings.figure("asked_again", retries);
    findings.figure("voided", voided.size());
    findings.figure("reports", reports);
    if (retries == 0 || reports == 0) {
      findings.unknown(
          "%d document requests were retried, and %d reports read".formatted(retries, reports));
    }
    return findings.verdict();
  }
}
