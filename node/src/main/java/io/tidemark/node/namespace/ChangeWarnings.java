package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.namespace.TemplateChanges;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.node.service.request.CommandTarget;
import io.tidemark.node.service.request.DurationText;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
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
            template(view, before, after),
            late(before, after),
            workers(before, after))
        .flatMap(Optional::stream)
        .toList();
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

  private static Optional<String> template(
      View view, NamespaceRecord before, NamespaceRecord after) {
    if (after.templateVersion() <= before.templateVersion()) {
      return Optional.empty();
    }
    String former = after.pastUse().formerTemplates().getLast();
    if (!TemplateChanges.isSafe(after, before.rule(), view.cluster().featureLevel())) {
      return Optional.of("this change of the template is final: it can't go back to " + former);
    }
    return after.sequenceAt(after.templateVersion()).template() == null
        ? Optional.of(
            "template was %s, and new IDs are now plain numbers; if it was left out by mistake, set it again"
                .formatted(former))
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
