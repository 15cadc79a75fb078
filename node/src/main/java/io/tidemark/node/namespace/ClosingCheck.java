package io.tidemark.node.namespace;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Prepares the closing of books with what the core lacks: time zone data, and time for a scan. */
record ClosingCheck(ClusterState state, JobThread scans) {
  /** How many transactions a refusal names. */
  private static final int NAMED_MAX = 10;

  /** Returns the rule with its last closed day ending in its own zone, which must be known. */
  static NamespaceRule inZone(NamespaceRule rule) {
    Closing closing = rule.closing();
    if (Closing.parse(closing.through()).isEmpty()) {
      return rule;
    }
    Instant end =
        LocalDate.parse(closing.through())
            .plusDays(1)
            .atStartOfDay(ZoneId.of(rule.zone()))
            .toInstant();
    return rule.withClosing(new Closing(closing.through(), end.toEpochMilli()));
  }

  /**
   * Refuses a rule that closes a day too soon, or the date of an undecided transaction. If one
   * opens after this check, the core refuses the closing, but can't name it.
   *
   * @param wallMillis this node's clock, because replicated time lags in an idle cluster
   */
  void require(RequestContext context, NamespaceName name, NamespaceRule rule, long wallMillis) {
    if (!rule.closing().hasDate()) {
      return;
    }
    state.catchUp();
    NamespaceRecord stored =
        state
            .ungated()
            .findLocal(NamespaceRecord.TABLE, new NamespaceKey(context.tenant(), name))
            .orElse(null);
    if (!rule.closing().exceeds(ClosedBooks.closingOf(stored))) {
      return;
    }
    Rejected refusal =
        ClosedBooks.refusalOfRule(stored, rule, Math.max(wallMillis, state.replicatedMillis()));
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
    List<TransactionRecord> stranded =
        stored == null
            ? List.of()
            : scans.run(
                context,
                () -> state.ungated().readLocal(view -> stranded(view, stored.key(), rule)));
    if (!stranded.isEmpty()) {
      throw ProblemException.refused(
          Problem.Code.TRANSACTIONS_OPEN,
          "namespace %s has open transactions dated up to %s: %s; commit or void them first"
              .formatted(name, rule.closing().through(), describe(context.caller(), stranded)));
    }
  }

  /** Returns at most one more than a refusal names. */
  private static List<TransactionRecord> stranded(View view, NamespaceKey key, NamespaceRule rule) {
    long served = AgeRecord.servedMillis(view);
    List<TransactionRecord> found = new ArrayList<>();
    view.table(TransactionDeadline.TABLE)
        .scanUnordered(
            TransactionDeadline.first(false),
            null,
            deadline -> !deadline.over(),
            (deadline, _) -> {
              if (deadline.transaction().tenant().equals(key.tenant())
                  && deadline.endMillis() > served) {
                TransactionRecord open =
                    Objects.requireNonNull(
                        view.table(TransactionRecord.TABLE).get(deadline.transaction()));
                if (open.items().stream()
                    .anyMatch(item ->
                        item.namespace().equals(key.name()) && isCovered(rule, open, item))) {
                  found.add(open);
                }
              }
              return found.size() <= NAMED_MAX;
            });
    return found;
  }

  /** An item with neither a date nor numbers gets the day of its commit. */
  private static boolean isCovered(
      NamespaceRule rule, TransactionRecord open, TransactionItem item) {
    TransactionItem.Numbers numbers = item.numbers();
    return (item.isNumbered() || !numbers.details().date().isEmpty())
        && ClosedBooks.covers(rule, numbers.label(), numbers.details(), open.opening().millis());
  }

  private static String describe(Caller caller, List<TransactionRecord> stranded) {
    List<String> ids =
        stranded.stream()
            .filter(open ->
                open.items().stream()
                    .allMatch(item -> caller.may(Permission.READ, item.namespace())))
            .map(TransactionRecord::id)
            .sorted()
            .limit(NAMED_MAX)
            .toList();
    if (ids.isEmpty()) {
      return "they include namespaces that you may not read";
    }
    return String.join(", ", ids) + (ids.size() < stranded.size() ? " and others" : "");
  }
}
