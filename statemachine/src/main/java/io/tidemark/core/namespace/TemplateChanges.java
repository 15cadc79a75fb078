package io.tidemark.core.namespace;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Decides whether the template of a used sequence may change. The counters continue, so a change is
 * safe if the new template can't print an old ID for another value. Old documents keep their text,
 * because the namespace keeps its former templates.
 */
public final class TemplateChanges {

  private static final int CHANGES_MAX = 16;

  /** Prints what a rule without a template prints. */
  private static final String PLAIN = "{seq}";

  private TemplateChanges() {}

  /**
   * Returns whether the template may change. The new rule is valid, and equal in all other frozen
   * fields.
   */
  public static boolean isSafe(NamespaceRecord stored, NamespaceRule next, int featureLevel) {
    SequenceRule sequence = Objects.requireNonNull(next.sequence());
    // A PUT that omits the template removes it, which must be repairable.
    boolean hadTemplate =
        stored.templateVersion() > 0 && featureLevel >= FeatureLevel.RESTORED_TEMPLATES;
    if (stored.sequenceAt(stored.templateVersion()).template() == null && !hadTemplate) {
      return false; // Its callers, including Redis clients, rely on getting plain numbers.
    }
    Template template = templateOf(sequence);
    return stored.templateVersion() < CHANGES_MAX
        && IntStream.rangeClosed(0, stored.templateVersion())
            .mapToObj(version -> templateOf(stored.sequenceAt(version)))
            .allMatch(
                former -> former.text().equals(template.text()) || template.canFollow(former));
  }

  /** Returns the former templates of a sequence, followed by its current one. */
  static List<String> withCurrent(NamespaceRecord stored) {
    List<String> templates = new ArrayList<>(stored.pastUse().formerTemplates());
    templates.add(textOf(stored.sequenceAt(stored.templateVersion())));
    return templates;
  }

  private static Template templateOf(SequenceRule rule) {
    return Objects.requireNonNull(
        rule.withTemplate(textOf(rule), rule.periods().reset(), rule.periods().zone()).compiled());
  }

  private static String textOf(SequenceRule rule) {
    return Objects.requireNonNullElse(rule.template(), PLAIN);
  }
}
