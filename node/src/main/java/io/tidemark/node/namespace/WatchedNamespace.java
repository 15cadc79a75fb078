package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.namespace.Outlook.Line;
import io.tidemark.node.namespace.Outlook.Supply;
import io.tidemark.node.namespace.Risk.Cause;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about a namespace's end, and what is wrong with it.
 *
 * @param outlooks the nearest end, followed by the soonest and the fullest line if they are others
 */
public record WatchedNamespace(NamespaceKey key, List<Outlook> outlooks, List<Risk> risks) {

  static WatchedNamespace of(View view, NamespaceRecord namespace, List<Outlook> all) {
    NamespaceKey key = namespace.key();
    List<Outlook> outlooks = notable(all);
    Optional<Risk> end =
        RestoreHistory.isHeld(view, namespace)
            ? Optional.of(new Risk(key, Cause.HELD, Optional.empty(), Optional.empty()))
            : outlooks.stream()
                .findFirst()
                .filter(nearest -> nearest.supply() != Supply.ENOUGH)
                .map(nearest -> riskOf(view, namespace, nearest));
    Optional<Risk> retention =
        PendingRetention.of(view, namespace)
            .map(pending ->
                new Risk(
                    key,
                    Cause.RETENTION_SHORTENS,
                    Optional.of(pending.until()),
                    Optional.of(RuleFix.ofRetention(pending))));
    Optional<Risk> weekYear =
        Optional.ofNullable(namespace.rule().sequence())
            .flatMap(rule -> RuleFix.ofWeekYear(view, namespace, rule))
            .map(fix -> new Risk(key, Cause.WEEK_YEAR, Optional.empty(), Optional.of(fix)));
    return new WatchedNamespace(
        key, outlooks, Stream.of(end, retention, weekYear).flatMap(Optional::stream).toList());
  }

  private static Risk riskOf(View view, NamespaceRecord namespace, Outlook nearest) {
    if (nearest.line().isEmpty()) {
      return new Risk(namespace.key(), Cause.LAYOUT_ENDS, nearest.end(), Optional.empty());
    }
    Line line = nearest.line().get();
    return new Risk(
        namespace.key(),
        nearest.supply() == Supply.NONE ? Cause.EXHAUSTED : Cause.FEW_VALUES,
        nearest.end(),
        Optional.of(RuleFix.ofFewValues(view, namespace, line.series(), line.mark())),
        line.describe());
  }

  /** Returns those that are worth keeping, however many lines the namespace has. */
  static List<Outlook> notable(List<Outlook> all) {
    return all.size() < 2
        ? List.copyOf(all)
        : Stream.of(Outlook.NEAREST_FIRST, Outlook.SOONEST_FIRST, Outlook.FULLEST_FIRST)
            .flatMap(order -> all.stream().min(order.thenComparing(Outlook.NEAREST_FIRST)).stream())
            .distinct()
            .toList();
  }

  static Stream<String> seriesOf(List<Outlook> outlooks) {
    return outlooks.stream().flatMap(each -> each.line().stream()).map(Line::series).distinct();
  }

  Supply supply() {
    return outlooks.isEmpty() ? Supply.ENOUGH : outlooks.getFirst().supply();
  }
}
