package io.tidemark.core.namespace;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Decides whether the template of a used sequence may change. The counters continue, so a change is
 * safe if the new template can't print an old ID for another value. Old documents keep their text,
 * because the namespace keeps its former templates.
 */
final class TemplateChanges {

  private static final int CHANGES_MAX = 16;

  /** Prints what a rule without a template prints. */
  private static final String PLAIN = "{seq}";

  private TemplateChanges() {}

  /**
   * Returns whether the template may change. The new rule is valid, and equal in all other frozen
   * fields.
   */
  static boolean isSafe(NamespaceRecord stored, NamespaceRule next) {
    SequenceRule sequence = Objects.requireNonNull(next.sequence());
    if (stored.sequenceAt(stored.templateVersion()).template() == null) {
      return false; // Its callers, including Redis clients, rely on getting plain numbers.
    }
    List<String> formers = withCurrent(stored);
    try {
      Template template = Template.compile(textOf(sequence), sequence.recurrence());
      for (String former : formers) {
        if (!former.equals(template.text())
            && !template.canFollow(Template.compile(former, sequence.recurrence()))) {
          return false;
        }
      }
    } catch (MalformedTemplateException e) {
      throw new BrokenInvariantException(
          "a stored template of %s is not valid: %s".formatted(stored.name(), e.getMessage()));
    }
    return formers.size() <= CHANGES_MAX;
  }

  /** Returns the former templates of a sequence, followed by its current one. */
  static List<String> withCurrent(NamespaceRecord stored) {
    List<String> templates = new ArrayList<>(stored.formerTemplates());
    templates.add(textOf(stored.sequenceAt(stored.templateVersion())));
    return templates;
  }

  private static String textOf(SequenceRule rule) {
    return Objects.requireNonNullElse(rule.template(), PLAIN);
  }
}
