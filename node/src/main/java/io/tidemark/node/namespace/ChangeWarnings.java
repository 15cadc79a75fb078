package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.namespace.TemplateChanges;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.node.service.request.CommandTarget;
import io.tidemark.node.service.request.DurationText;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what a change of a rule deletes, reopens or makes final. */
final class ChangeWarnings {

  private ChangeWarnings() {}

  /**
   * @param before null for a name that was never used
   */
  static List<String> of(View view, @Nullable NamespaceRecord before, NamespaceRecord after) {
    if (before == null) {
      return List.of();
    }
    return Stream.of(
            retention(view, before, after),
            reopening(before, after),
            finalTemplate(view, before, after).or(() -> lostTemplate(before, after)),
            late(before, after),
            workers(before, after))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns what a person should confirm. Some of it is among the warnings too. */
  static Consequences consequences(
      View view, @Nullable NamespaceRecord before, NamespaceRecord after) {
    if (before == null) {
      return new Consequences(freezing(after).stream().toList(), List.of());
    }
    boolean shortens =
        FormerRetention.isShorter(after.rule().retentionMillis(), before.rule().retentionMillis());
    Stream<Optional<String>> irreversible =
        Stream.of(
            freezing(after).filter(_ -> !before.isFrozen()),
            retention(view, before, after).filter(_ -> shortens),
            finalTemplate(view, before, after),
            late(before, after));
    Stream<Optional<String>> removed =
        Stream.concat(
            Stream.of(revival(before)),
            Stream.of(Safeguard.values()).map(each -> removal(each, before, after)));
    return new Consequences(
        irreversible.flatMap(Optional::stream).toList(),
        removed.flatMap(Optional::stream).toList());
  }

  private static Optional<String> freezing(NamespaceRecord after) {
    return after.isFrozen()
        ? Optional.of(
            "this name keeps the kind %s and the format of its IDs, even after a deletion"
                .formatted(NamespaceRules.textOf(after.rule().kind())))
        : Optional.empty();
  }

  private static Optional<String> revival(NamespaceRecord before) {
    return before.deleted()
        ? Optional.of(
            "this namespace was deleted; it returns with its counters and documents, and issues IDs"
                + " again")
        : Optional.empty();
  }

  private static Optional<String> removal(
      Safeguard safeguard, NamespaceRecord before, NamespaceRecord after) {
    SequenceRule former =
        Objects.requireNonNullElse(before.rule().sequence(), SequenceRule.DEFAULT);
    SequenceRule next = Objects.requireNonNullElse(after.rule().sequence(), SequenceRule.DEFAULT);
    Function<Function<SequenceRule, Object>, Optional<Object>> cleared =
        field -> {
          Object none = field.apply(SequenceRule.DEFAULT);
          return Optional.of(field.apply(former))
              .filter(value -> !value.equals(none) && field.apply(next).equals(none));
        };
    return switch (safeguard) {
      case START ->
          cleared
              .apply(SequenceRule::start)
              .map("start was %s, and now the numbers begin at 1"::formatted);
      case MAX ->
          cleared
              .apply(SequenceRule::max)
              .map("max was %s, and now the numbers go on above it"::formatted);
      case MAX_LENGTH ->
          cleared
              .apply(rule -> rule.numbering().maxLength())
              .map("max_length was %s, and now IDs can be longer"::formatted);
      case ALLOWED_SERIES ->
          cleared
              .apply(rule -> rule.numbering().allowedSeries())
              .map(_ -> "allowed_series was set, and now any series gets numbers");
      case CHRONOLOGICAL ->
          cleared
              .apply(rule -> rule.numbering().chronological())
              .map(_ ->
                  "chronological was set, and now a document can be dated before the last one");
      case WORKERS -> workers(before, after);
      case CLOSED_THROUGH -> reopening(before, after);
    };
  }

  private static Optional<String> retention(
      View view, NamespaceRecord before, NamespaceRecord after) {
    long millis = after.rule().retentionMillis();
    PendingRetention pending = PendingRetention.of(view, after).orElse(null);
    if (pending != null) {
      return Optional.of(
          "from %s, documents older than %s are deleted for good, even in closed books, and their refs get new numbers; to take this back before then, run: tidemark namespace set %s %s"
              .formatted(
                  pending.until().truncatedTo(ChronoUnit.SECONDS),
                  DurationText.inWords(millis),
                  CommandTarget.of(after.key()),
                  RuleFix.ofRetention(pending).arguments()));
    }
    long formerMillis = before.retentionMillis(view, view.cluster().replicatedTimeMillis());
    return FormerRetention.isShorter(millis, formerMillis) && Register.hasRows(view, before)
        ? Optional.of(
            "documents older than %s expire at once, even in closed books, and their refs get new numbers; this is final"
                .formatted(DurationText.inWords(millis)))
        : Optional.empty();
  }

  private static Optional<String> reopening(NamespaceRecord before, NamespaceRecord after) {
    Closing closed = before.rule().closing();
    return closed.exceeds(after.rule().closing())
        ? Optional.of(
            "this reopens books that were closed through %s; to close them again, run: tidemark namespace set %s closed_through=%s"
                .formatted(closed.through(), CommandTarget.of(after.key()), closed.through()))
        : Optional.empty();
  }

  private static Optional<String> finalTemplate(
      View view, NamespaceRecord before, NamespaceRecord after) {
    return replacedTemplate(before, after)
        .filter(_ -> !TemplateChanges.isSafe(after, before.rule(), view.cluster().featureLevel()))
        .map(former -> "this change of the template is final: it can't go back to " + former);
  }

  private static Optional<String> lostTemplate(NamespaceRecord before, NamespaceRecord after) {
    return replacedTemplate(before, after)
        .filter(_ -> after.sequenceAt(after.templateVersion()).template() == null)
        .map(former ->
            "template was %s, and new IDs are now plain numbers; if it was left out by mistake, set it again"
                .formatted(former));
  }

  private static Optional<String> replacedTemplate(NamespaceRecord before, NamespaceRecord after) {
    return after.templateVersion() > before.templateVersion()
        ? Optional.of(after.pastUse().formerTemplates().getLast())
        : Optional.empty();
  }

  private static Optional<String> late(NamespaceRecord before, NamespaceRecord after) {
    SequenceRule former = before.rule().sequence();
    SequenceRule next = after.rule().sequence();
    return former != null
            && next != null
            && before.isFrozen()
            && next.periods().lateMillis() < former.periods().lateMillis()
        ? Optional.of(
            "late was %s, and periods now close sooner; a period that closes without a counter stays closed, even if late is raised again"
                .formatted(DurationText.of(former.periods().lateMillis())))
        : Optional.empty();
  }

  private static Optional<String> workers(NamespaceRecord before, NamespaceRecord after) {
    return before.rule().form() instanceof Form.LaidOut(SnowflakeRule former)
            && after.rule().form() instanceof Form.LaidOut(SnowflakeRule next)
            && former.workers() != null
            && next.workers() == null
        ? Optional.of(
            "workers was %s, and now any worker number is used; if other generators still run, set it again at once"
                .formatted(former.workers()))
        : Optional.empty();
  }
}
