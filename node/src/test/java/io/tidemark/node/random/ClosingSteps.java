package io.tidemark.node.random;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.issue.period.DocumentDates;
import io.tidemark.node.service.DocumentDate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Steps that close and reopen the books, and the check that closed documents don't change. */
final class ClosingSteps {
  private ClosingSteps() {}

  /** Closes a recent day, which may not have ended yet. */
  static Step close(Dice dice) {
    int daysAgo = dice.pick(0, 1, 1, 1, 1, 2, 30);
    return put(
        dice,
        client ->
            Closing.of(
                LocalDate.ofInstant(client.cluster().clock.instant(), ZoneOffset.UTC)
                    .minusDays(daysAgo)));
  }

  static Step reopen(Dice dice) {
    return put(dice, _ -> Closing.REOPEN);
  }

  /** Puts the rule as a script would that doesn't know of closing. */
  static Step putWithoutClosing(Dice dice) {
    return put(dice, _ -> Closing.NONE);
  }

  private static Step put(Dice dice, Function<Client, Closing> closing) {
    NamespaceKey key = dice.namespace();
    return client ->
        client
            .cluster()
            .namespace(key)
            .map(stored -> stored.rule().withClosing(closing.apply(client)))
            .ifPresent(rule -> RuleSteps.send(client, key, rule, Precondition.none(), false));
  }

  /** Runs a step, which must leave the documents that show a closed date as they are. */
  static Step checked(Dice dice, Step step) {
    NamespaceKey key = dice.namespace();
    return client -> {
      List<String> before = closedDocuments(client.cluster(), key);
      step.run(client);
      List<String> after = closedDocuments(client.cluster(), key);
      if (!before.equals(after)) {
        throw new Violation("closed books don't change", "%s became %s".formatted(before, after));
      }
    };
  }

  /** Returns none if a retention or a hold allows changes. */
  private static List<String> closedDocuments(Cluster cluster, NamespaceKey key) {
    return cluster
        .namespace(key)
        .filter(stored -> stored.rule().retentionMillis() == 0)
        .map(stored -> cluster.log().read(view -> closedDocuments(view, stored)))
        .orElse(List.of());
  }

  private static List<String> closedDocuments(View view, NamespaceRecord namespace) {
    List<String> closed = new ArrayList<>();
    if (!RestoreHistory.isHeld(view, namespace)) {
      Register.scan(
          view,
          namespace,
          null,
          null,
          Position.START,
          (_, document) -> {
            DocumentDate date = document == null ? null : DocumentDates.of(namespace, document);
            if (document != null && date != null && namespace.rule().closing().covers(date.day())) {
              closed.add(
                  List.of(
                          document.range(),
                          document.ids(),
                          document.details(),
                          document.cancelled(),
                          document.reason())
                      .toString());
            }
            return true;
          });
    }
    return closed;
  }
}
