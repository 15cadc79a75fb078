package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Checks the register of documents against the responses. No printed text has two owners, and no
 * ref or transaction two IDs, whether they were issued or imported. The final register has every
 * acknowledged document in the right state, and each gapless line passes its {@link LineAudit}. A
 * held namespace issues nothing until it is resumed, and the restore skips none of its values. No
 * document gets a number for a day that was closed before it was first requested.
 */
public final class Register implements Checker {
  /** The namespace of the {@code number} operations, which don't name theirs. */
  public static final String INVOICES = "d-invoices";

  /** The prefix of documents that belong to an idempotency key, which the register doesn't show. */
  public static final String KEYED = "key-";

  /** A call that was refused this often and never succeeded has tested nothing. */
  private static final int REFUSALS_MAX = 30;

  private static final Set<String> CALLS =
      Set.of(
          "issue",
          "import",
          "commit",
          "cancel",
          "correct",
          "explain",
          "continue",
          "open",
          "close",
          "backdate");

  /** An ID, an owner or a series in a namespace. */
  private record Name(String namespace, String text) {}

  private record Document(Name line, Set<String> ids) {}

  private final Verdict.Findings findings = new Verdict.Findings("register");
  private final Map<Name, String> owners = new HashMap<>();
  private final Map<Name, Document> acknowledged = new HashMap<>();
  private final Map<Name, Amendments> amendments = new HashMap<>();
  private final Set<Name> cancelRequested = new HashSet<>();
  private final Set<Name> cancelled = new HashSet<>();
  private final Set<String> voided = new HashSet<>();
  private final Set<String> generated = new HashSet<>();
  private final Set<String> held = new HashSet<>();
  private final Set<String> everHeld = new HashSet<>();
  private final Set<Name> unaudited = new HashSet<>();
  private final Map<String, Integer> successes = new TreeMap<>();
  private final Map<String, Integer> refusals = new TreeMap<>();

  /** For each backdated ref, the acknowledged closing date when it was first requested. */
  private final Map<String, String> closedBefore = new HashMap<>();

  private String closedThrough = "";
  private long audits;
  private long listed;

  @Override
  public String name() {
    return "register";
  }

  @Override
  public void observe(Operation operation) {
    JsonNode value = operation.value();
    if (!operation.isOfClient()) {
      if (value.has("held")) {
        held.add(value.path("held").asString());
        everHeld.addAll(held);
      }
    } else if (operation.type() == Operation.Type.OK) {
      succeeded(operation);
    } else if (operation.type() != Operation.Type.INVOKE) {
      if (CALLS.contains(operation.f()) && String.valueOf(operation.error()).startsWith("4")) {
        refusals.merge(operation.f(), 1, Integer::sum);
      }
    } else if (operation.f().equals("cancel")) {
      cancelRequested.add(nameOf(value, "document"));
    } else if (operation.f().equals("backdate")) {
      closedBefore.putIfAbsent(value.path("ref").asString(), closedThrough);
    } else if (operation.f().equals("resume")) {
      held.remove(value.path("namespace").asString());
    }
  }

  private static Name nameOf(JsonNode value, String field) {
    return new Name(value.path("namespace").asString(INVOICES), value.path(field).asString());
  }

  private Amendments amendmentsOf(JsonNode value) {
    return amendments.computeIfAbsent(nameOf(value, "series"), _ -> new Amendments());
  }

  private void succeeded(Operation operation) {
    JsonNode value = operation.value();
    if (CALLS.contains(operation.f())) {
      successes.merge(operation.f(), 1, Integer::sum);
    }
    switch (operation.f()) {
      case "number", "issue", "import", "commit" -> acknowledge(operation);
      case "correct" -> {
        acknowledge(operation);
        amendmentsOf(value)
            .corrected(value.path("corrects").asString(), value.path("id").asString());
      }
      case "explain" -> amendmentsOf(value).explained(value.path("id").asString());
      case "cancel" -> cancelled.add(nameOf(value, "document"));
      case "void" -> voided.add(value.path("document").asString());
      case "open" -> {
        if (!generated.add(value.path("id").asString())) {
          violation(
              operation, "two transactions got the id %s".formatted(value.path("id").asString()));
        }
      }
      case "put-books" -> {
        String day = value.path("closed_through").asString();
        closedThrough = day.compareTo(closedThrough) > 0 ? day : closedThrough;
      }
      case "backdate" -> {
        String closed = closedBefore.getOrDefault(value.path("ref").asString(), "");
        if (value.path("date").asString().compareTo(closed) <= 0) {
          violation(
              operation, "%s got a number in books closed through %s".formatted(value, closed));
        }
      }
      case "audit" -> audit(operation);
      default -> {}
    }
  }

  private void acknowledge(Operation operation) {
    JsonNode value = operation.value();
    Name owner = nameOf(value, "document");
    Set<String> ids = new TreeSet<>();
    (value.has("id") ? List.of(value.path("id")) : value.path("ids"))
        .forEach(id -> ids.add(id.asString()));
    Name line = nameOf(value, "series");
    unaudited.add(line);
    Document before = acknowledged.putIfAbsent(owner, new Document(line, ids));
    if (before != null && !before.ids().equals(ids)) {
      violation(
          operation, "%s got %s, but already had %s".formatted(owner.text(), ids, before.ids()));
    }
    if (before == null && held.contains(owner.namespace()) && !operation.f().equals("import")) {
      violation(operation, "%s issued %s while it was held".formatted(owner.namespace(), ids));
    }
    ids.forEach(id -> claim(operation, new Name(owner.namespace(), id), owner.text()));
  }

  private void claim(Operation operation, Name id, String owner) {
    String other = owners.putIfAbsent(id, owner);
    if (other != null && !other.equals(owner)) {
      violation(operation, "%s belongs to %s and to %s".formatted(id.text(), other, owner));
    }
  }

  private void audit(Operation operation) {
    JsonNode audit = operation.value();
    Name line = nameOf(audit, "series");
    unaudited.remove(line);
    audits++;
    Map<Name, Set<String>> registered = new HashMap<>();
    for (JsonNode row : audit.path("documents")) {
      listed++;
      Name id = new Name(line.namespace(), row.path("id").asString());
      Name owner = new Name(line.namespace(), ownerOf(row, id));
      claim(operation, id, owner.text());
      Set<String> ids = registered.computeIfAbsent(owner, _ -> new TreeSet<>());
      if (!ids.add(id.text()) || (ids.size() > 1 && row.hasNonNull("ref"))) {
        violation(
            operation, "the register lists %s more than once: %s".formatted(owner.text(), ids));
      }
      checkState(operation, owner, row.path("state").asString());
    }
    acknowledged.forEach((owner, document) -> {
      Set<String> ids = registered.getOrDefault(owner, Set.of());
      if (document.line().equals(line) && !ids.equals(document.ids())) {
        violation(
            operation,
            "%s got %s, but the register has %s".formatted(owner.text(), document.ids(), ids));
      }
    });
    amendmentsOf(audit).missingFrom(audit).forEach(what -> violation(operation, what));
    if (audit.has("mark")) {
      List<String> discrepancies = new ArrayList<>(LineAudit.discrepancies(audit));
      if (everHeld.contains(line.namespace())
          && audit.path("gaps").findValuesAsString("cause").contains("restored")) {
        discrepancies.add("a restore skipped values despite the hold");
      }
      discrepancies.forEach(
          what -> violation(operation, "%s/%s: %s".formatted(line.namespace(), line.text(), what)));
    }
  }

  private String ownerOf(JsonNode row, Name id) {
    if (row.hasNonNull("ref") || row.hasNonNull("transaction")) {
      return row.path(row.hasNonNull("ref") ? "ref" : "transaction").asString();
    }
    String known = owners.getOrDefault(id, "");
    return known.startsWith(KEYED) ? known : "no owner (%s)".formatted(id.text());
  }

  private void checkState(Operation operation, Name owner, String state) {
    boolean possible =
        switch (state) {
          case "issued" -> !cancelled.contains(owner) && !voided.contains(owner.text());
          case "cancelled" -> cancelRequested.contains(owner);
          default -> false;
        };
    if (!possible) {
      violation(operation, "%s can't be in the state '%s'".formatted(owner.text(), state));
    }
  }

  private void violation(Operation operation, String what) {
    findings.violation("operation %d: %s".formatted(operation.index(), what));
  }

  @Override
  public Verdict verdict() {
    findings.figure("audits", audits);
    findings.figure("listed", listed);
    successes.forEach((call, count) -> findings.figure("ok." + call, count));
    refusals.forEach((call, count) -> {
      findings.figure("refused." + call, count);
      if (count >= REFUSALS_MAX && !successes.containsKey(call)) {
        findings.unknown("all %d calls of %s were refused".formatted(count, call));
      }
    });
    if (audits == 0 || !unaudited.isEmpty()) {
      findings.unknown("%d registers were read at the end; not %s".formatted(audits, unaudited));
    }
    return findings.verdict();
  }
}
