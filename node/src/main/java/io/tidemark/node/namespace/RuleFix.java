package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.TemplateChanges;
import io.tidemark.core.state.View;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change of a rule that solves a problem, and that the cluster would accept.
 *
 * @param advice what to do, beginning in lower case
 * @param fields such as {@code max=NEW_MAX}, where capitals are for the reader to fill in; empty if
 *     no change of the rule helps
 */
public record RuleFix(String advice, List<String> fields) {

  /**
   * A limit that leaves less than this multiple of the present values would be the next problem.
   */
  private static final int GROWTH = 10;

  private static final String NEW_TEMPLATE = "template=NEW_TEMPLATE";
  private static final String MOVE = "move its clients to a new namespace whose IDs look different";

  private static final Pattern FIXED_WIDTH = Pattern.compile("\\{seq:[0-9]+(?=[:}])");
  private static final Pattern DATE = Pattern.compile("\\{date:[^}]*}");
  private static final Pattern QUOTED_OR_WEEK_YEAR = Pattern.compile("'[^']*'|Y+");

  /** Returns the fields as arguments for a POSIX shell. */
  public String arguments() {
    return fields.stream()
        .map(field -> field.matches("[\\w:=]+") ? field : "'" + field.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /** Returns a copy with placeholders for all values, for a caller who may not read the rule. */
  public RuleFix withoutValues() {
    return new RuleFix(
        advice,
        fields.stream()
            .map(field -> field.split("[:=]", 2)[0])
            .map(name -> name + "=NEW_" + name.toUpperCase(Locale.ROOT))
            .toList());
  }

  /** Returns the change that cancels a shorter retention. */
  public static RuleFix ofRetention(PendingRetention pending) {
    return new RuleFix(
        "if that is a mistake, set the former retention again",
        List.of(
            pending.formerMillis() == 0
                ? "retention:=null"
                : "retention=" + DurationText.of(pending.formerMillis())));
  }

  /**
   * Returns the change that lifts every limit that a line is about to reach.
   *
   * @param ownSeries empty unless each series has its own lines
   */
  static RuleFix ofFewValues(View view, NamespaceRecord namespace, String ownSeries, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    String series = ownSeries.isEmpty() ? RuleWarnings.longestSeries(rule) : ownSeries;
    long epoch = view.cluster().epoch();
    long end = Math.max(mark, rule.bounded(series, epoch).max());
    long wanted = Math.min(end, SequenceRule.VALUE_MAX / GROWTH) * GROWTH;
    List<String> steps = new ArrayList<>();
    List<String> fields = new ArrayList<>();
    if (rule.max() < wanted) {
      steps.add("raise max");
      fields.add("max=NEW_MAX");
    }
    Template template = rule.compiled();
    if (template != null && template.valueMax() < wanted) {
      if (!mayChangeTemplate(view, namespace)) {
        return new RuleFix("its template can't change, so " + MOVE, List.of());
      }
      String wider = FIXED_WIDTH.matcher(template.text()).replaceFirst("$0+");
      boolean widens = !template.isOpaque() && accepts(view, namespace, rule, wider);
      steps.add(widens ? "widen the template" : "set a wider template with another prefix");
      fields.add(widens ? "template=" + wider : NEW_TEMPLATE);
    }
    if (rule.lastValueOfMaxLength(series, epoch) < wanted) {
      steps.add("raise max_length");
      fields.add("max_length=NEW_MAX_LENGTH");
    }
    return fields.isEmpty()
        ? new RuleFix("its values can't exceed 63 bits, so " + MOVE, List.of())
        : new RuleFix(
            "if your applications accept larger IDs, "
                + String.join(", ", steps).replaceFirst(", ([^,]*)$", " and $1"),
            fields);
  }

  /**
   * Returns the change to the calendar year, if the template has {@code YYYY} without a week.
   *
   * @param stored null for a new name
   */
  public static Optional<RuleFix> ofWeekYear(
      View view, @Nullable NamespaceRecord stored, SequenceRule rule) {
    Template template = rule.compiled();
    if (template == null || !template.printsWeekYearWithoutWeek()) {
      return Optional.empty();
    }
    String corrected = withCalendarYear(template.text());
    if (accepts(view, stored, rule, corrected)) {
      return Optional.of(
          new RuleFix("write the calendar year in lower case", List.of("template=" + corrected)));
    }
    return Optional.of(
        stored == null || mayChangeTemplate(view, stored)
            ? new RuleFix(
                "set a template with yyyy and another prefix, so that no old ID can repeat",
                List.of(NEW_TEMPLATE))
            : new RuleFix("its template can't change, so " + MOVE, List.of()));
  }

  private static String withCalendarYear(String template) {
    return DATE.matcher(template)
        .replaceAll(date ->
            Matcher.quoteReplacement(
                QUOTED_OR_WEEK_YEAR
                    .matcher(date.group())
                    .replaceAll(part ->
                        part.group().startsWith("Y")
                            ? part.group().toLowerCase(Locale.ROOT)
                            : "$0")));
  }

  private static boolean mayChangeTemplate(View view, NamespaceRecord stored) {
    SequenceRule rule = stored.rule().sequence();
    Template template = rule == null ? null : rule.compiled();
    return !stored.isFrozen()
        || (template != null
            && !template.isOpaque()
            && TemplateChanges.isSafe(stored, stored.rule(), view.cluster().featureLevel()));
  }

  /** Returns whether the rule could have this template. */
  private static boolean accepts(
      View view, @Nullable NamespaceRecord stored, SequenceRule rule, String template) {
    SequenceRule next = rule.withTemplate(template, rule.periods().reset(), rule.periods().zone());
    return next.hasValidTemplate()
        && (stored == null
            || !stored.isFrozen()
            || (stored.rule().sequence() != null
                && TemplateChanges.isSafe(
                    stored, NamespaceRule.of(next), view.cluster().featureLevel())));
  }
}
