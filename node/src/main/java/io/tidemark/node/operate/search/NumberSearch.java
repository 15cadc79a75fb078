package io.tidemark.node.operate.search;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.layout.CopiedText;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.operate.search.NumberStatus.Place;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.template.NumberBase;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds INV-2026-000031 for {@code 31}, {@code invoice 31} or {@code 2026-31}. One number of the
 * text is the value, and every other word must name the namespace or be part of the ID. Used by one
 * thread, within one read.
 */
final class NumberSearch {

  /** Namespaces and number lines in which a number is looked up. */
  private static final int LINES_MAX = 5_000;

  /** A word of this length may abbreviate a longer one, as INV does. */
  private static final int ABBREVIATION_MIN = 3;

  private static final Pattern JOINED_BEFORE = Pattern.compile("[}0-9]\\{seq");
  private static final Pattern JOINED_AFTER = Pattern.compile("\\{seq[^}]*}[{0-9]");

  /** Enough for check digits or a year. */
  private static final int JOINED_AFTER_MAX = 4;

  private final Scope scope;
  private final Ranking ranking;
  private final Words words;
  private final Effort effort = new Effort(LINES_MAX);

  NumberSearch(Scope scope, Ranking ranking, Words words) {
    this.scope = scope;
    this.ranking = ranking;
    this.words = words;
  }

  boolean isComplete() {
    return !effort.isExceeded();
  }

  /** Searches a namespace that the caller may read. */
  void in(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null
        || rule.hasUnprintedSeries()
        || namespace.deleted()
        || !words.mayBeTyped()
        || words.numbers().isEmpty()
        || !effort.take()) {
      return;
    }
    Words inId = withoutNames(namespace, rule);
    Template template = rule.compiled();
    boolean needsSeries = !inId.all().stream().allMatch(CopiedText::isDigits);
    if ((needsSeries && !rule.hasSeries()) || (template != null && template.isOpaque())) {
      return;
    }
    List<NumberLine> lines = lines(namespace, rule);
    for (long value : inId.numbers().reversed()) {
      List<Long> within = valuesWithin(value, rule);
      if (!within.isEmpty()) {
        List<NumberLine> possible = notAlwaysPrinting(value, rule, lines);
        within.forEach(inner -> lookUp(namespace, rule, possible, inner, inId.all()));
      }
      if (value <= rule.bounded().max()) {
        lookUp(namespace, rule, lines, value, inId.besides(value));
      }
    }
  }

  /**
   * Returns the values that a number may contain if the template joins them to other digits, as in
   * INV-20260031.
   */
  private static List<Long> valuesWithin(long number, SequenceRule rule) {
    String template = Objects.requireNonNullElse(rule.template(), "");
    String digits = Long.toString(number);
    int beforeMax = JOINED_BEFORE.matcher(template).find() ? digits.length() : 0;
    int afterMax = JOINED_AFTER.matcher(template).find() ? JOINED_AFTER_MAX : 0;
    List<Long> values = new ArrayList<>();
    for (int before = 0; before <= beforeMax; before++) {
      for (int after = 0; after <= afterMax && before + after < digits.length(); after++) {
        values.add(Long.parseLong(digits, before, digits.length() - after, 10));
      }
    }
    return values.stream()
        .distinct()
        .filter(value -> value != number && value <= rule.bounded().max())
        .toList();
  }

  /** Omits the lines that have the number in every ID, such as their year. */
  private static List<NumberLine> notAlwaysPrinting(
      long number, SequenceRule rule, List<NumberLine> lines) {
    List<String> word = List.of(Long.toString(number));
    return lines.stream()
        .filter(line ->
            !Stream.of(rule.start(), rule.bounded().max())
                .allMatch(value -> contains(line, line.print(value), value, word)))
        .toList();
  }

  /** Returns the words that neither the namespace's name nor its template's fixed text explains. */
  private Words withoutNames(NamespaceRecord namespace, SequenceRule rule) {
    String fixedText = Objects.requireNonNullElse(rule.template(), "").replaceAll("\\{[^}]*}", " ");
    List<String> names = Words.of(namespace.name() + " " + fixedText).all();
    return new Words(
        words.all().stream()
            .filter(word ->
                CopiedText.isDigits(word)
                    || names.stream().noneMatch(name -> resembles(word, name)))
            .toList());
  }

  private static boolean resembles(String word, String name) {
    return word.equals(name)
        || (Math.min(word.length(), name.length()) >= ABBREVIATION_MIN
            && (word.startsWith(name) || name.startsWith(word)));
  }

  private void lookUp(
      NamespaceRecord namespace,
      SequenceRule rule,
      List<NumberLine> lines,
      long value,
      List<String> parts) {
    boolean isBare = words.isBareNumber();
    Template template = rule.compiled();
    boolean isPredictable =
        template == null || (template.isRepeatable() && template.base() == NumberBase.BASE10);
    boolean guessed = false;
    for (NumberLine line : lines) {
      DocumentService.Document document = line.document(value);
      if (document != null) {
        if (contains(line, document.id(), value, parts)) {
          ranking.add(
              isBare ? Rank.NUMBER : Rank.DESCRIBED_NUMBER,
              line.lastOpenMillis(),
              scope.match(namespace, document));
        }
      } else if (isPredictable
          && (!guessed || value < line.mark())
          && contains(line, line.print(value), value, parts)) {
        NumberStatus number = line.status(value, line.print(value));
        Match match =
            new Match.OfNumber(namespace.name(), number, scope.reading(namespace, number.id()));
        if (number.place() == Place.IN_GAP) {
          ranking.add(
              isBare ? Rank.KNOWN_NUMBER : Rank.DESCRIBED_NUMBER, line.lastOpenMillis(), match);
        } else if (!guessed || number.place() == Place.UNRECORDED) {
          ranking.add(rankOfGuess(namespace, number, isBare), line.mark(), match);
          guessed = true;
        }
      }
    }
  }

  /**
   * Ranks a number of which there is no record. People mostly ask for those of gapless sequences.
   */
  static Rank rankOfGuess(NamespaceRecord namespace, NumberStatus number, boolean isBare) {
    if (number.place() == Place.OFF_LINE) {
      return Rank.UNLIKELY;
    }
    if (!isBare) {
      return Rank.DESCRIBED_GUESS;
    }
    if (namespace.isGapless()) {
      return Rank.GAPLESS_GUESS;
    }
    return number.place() == Place.UNRECORDED ? Rank.UNRECORDED_GUESS : Rank.UNLIKELY;
  }

  private static boolean contains(NumberLine line, String id, long value, List<String> parts) {
    return Words.of(id + " " + line.label().value()).besides(value).containsAll(parts);
  }

  /** Returns the lines of a namespace: the newest period first, and in it the busiest series. */
  private List<NumberLine> lines(NamespaceRecord namespace, SequenceRule rule) {
    List<NumberLine> lines = new ArrayList<>();
    if (Lines.areBySeries(namespace)) {
      SeriesRecord.scan(
          scope.view(),
          namespace,
          null,
          (_, series) -> {
            periods(namespace, series.number())
                .forEach(
                    label -> lines.add(new NumberLine(scope, namespace, series.name(), label)));
            return effort.take();
          });
    } else {
      periods(namespace, namespace.number())
          .forEach(label -> lines.add(new NumberLine(scope, namespace, "", label)));
    }
    if (lines.isEmpty() && !words.isBareNumber()) {
      PeriodCalendar.of(rule)
          .map(calendar -> calendar.at(scope.view().cluster().replicatedTimeMillis()))
          .filter(span -> Stream.ofNullable(span.period()).allMatch(rule::prints))
          .ifPresent(span -> lines.add(new NumberLine(scope, namespace, "", span.label())));
    }
    lines.sort(
        Comparator.comparing(NumberLine::label).thenComparingLong(NumberLine::mark).reversed());
    return lines;
  }

  private List<PeriodLabel> periods(NamespaceRecord namespace, long counter) {
    List<PeriodLabel> labels = new ArrayList<>();
    scope
        .view()
        .table(LineRecord.TABLE)
        .scanGroup(
            new LineKey(namespace.tenant(), counter, PeriodLabel.NONE),
            key -> key.tenant().equals(namespace.tenant()) && key.namespaceNumber() == counter,
            (key, _) -> labels.add(key.label()) && effort.take());
    return labels;
  }
}
