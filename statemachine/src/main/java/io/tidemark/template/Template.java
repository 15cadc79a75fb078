package io.tidemark.template;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The compiled format of a sequence's IDs, such as {@code
 * ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}}.
 *
 * <ol>
 *   <li>Different (series, period, value) triples produce different strings: see {@link
 *       UniquenessProof}.
 *   <li>Parsing a string returns the triple that it was printed from.
 *   <li>Values above {@link #valueMax}, and periods that {@link #prints} rejects, are never
 *       printed.
 * </ol>
 */
public final class Template {

  /** The maximum length of a template, in bytes of UTF-8. */
  public static final int TEXT_LENGTH_MAX = 200;

  /** The maximum length of a printed ID, in bytes of UTF-8. */
  public static final int ID_LENGTH_MAX = 200;

  /** The maximum length of a node name. */
  public static final int NODE_LENGTH_MAX = 63;

  /** The maximum length of a series. */
  public static final int SERIES_LENGTH_MAX = 64;

  /** What {@link #printMasked} prints for an unknown part. */
  private static final char MASK = '*';

  private final String text;
  private final Recurrence recurrence;
  private final List<Token> tokens;
  private final TemplateDates dates;
  private final boolean hasSeries;
  private final Token value;
  private final long valueMax;

  /** The tokens must have passed the {@link UniquenessProof}. */
  Template(String text, Recurrence recurrence, List<Token> tokens) {
    this.text = text;
    this.recurrence = recurrence;
    this.tokens = tokens;
    this.dates = new TemplateDates(tokens, recurrence);
    this.hasSeries = tokens.stream().anyMatch(token -> token instanceof Token.Series);
    this.value =
        tokens.stream()
            .filter(t -> t instanceof Token.Sequence || t instanceof Token.Opaque)
            .findFirst()
            .orElseThrow();
    this.valueMax = valueMax(value);
  }

  /** Calls {@link #compile(String, Recurrence)} for years that begin on January 1. */
  public static Template compile(String text, Reset reset) throws MalformedTemplateException {
    return compile(text, Recurrence.of(reset));
  }

  /**
   * Compiles a template.
   *
   * @param recurrence how often the values reset
   * @throws MalformedTemplateException if it is invalid or could produce duplicates
   */
  public static Template compile(String text, Recurrence recurrence)
      throws MalformedTemplateException {
    String unit = text.length() == bytes(text) ? "characters" : "bytes in UTF-8";
    if (bytes(text) > TEXT_LENGTH_MAX) {
      throw new MalformedTemplateException(
          "has %d %s, more than %d".formatted(bytes(text), unit, TEXT_LENGTH_MAX));
    }
    List<Token> tokens = TemplateParser.parse(text);
    UniquenessProof.require(tokens, recurrence);
    int widthMax =
        tokens.stream()
            .mapToInt(t -> t instanceof Token.Literal ? bytes(t.text()) : t.widthMax())
            .sum();
    if (widthMax > ID_LENGTH_MAX) {
      throw new MalformedTemplateException(
          "may print %d %s, more than %d".formatted(widthMax, unit, ID_LENGTH_MAX));
    }
    return new Template(text, recurrence, tokens);
  }

  /** Returns the source text. */
  public String text() {
    return text;
  }

  /** Returns the largest value that the template can print. */
  public long valueMax() {
    return valueMax;
  }

  /** Returns whether the value is permuted. */
  public boolean isOpaque() {
    return value instanceof Token.Opaque;
  }

  /** Returns the base in which the value is printed. */
  public NumberBase base() {
    return switch (value) {
      case Token.Sequence sequence -> sequence.base();
      case Token.Opaque opaque -> opaque.base();
      default -> throw new IllegalStateException("unreachable: chosen when made");
    };
  }

  /** Returns the minimum width of the value; for an opaque value, its exact width. */
  public int width() {
    return value.widthMin();
  }

  /** Returns whether it can print the period's IDs. Two-digit years only cover 2000 to 2099. */
  public boolean prints(Period period) {
    return dates.prints(period);
  }

  /** Returns whether it prints a series. */
  public boolean hasSeries() {
    return hasSeries;
  }

  /** Returns whether the text is a valid series: 1 to 64 of {@code A-Za-z0-9_.-}. */
  public static boolean isSeries(String text) {
    return !text.isEmpty()
        && text.length() <= SERIES_LENGTH_MAX
        && text.chars().allMatch(c -> Token.Series.ALPHABET.contains((char) c));
  }

  /** Returns whether it prints a date field that the period does not determine. */
  public boolean printsDocumentDate() {
    return dates.printsDocumentDate();
  }

  /** Returns whether it prints an hour that the period does not determine. */
  public boolean printsDocumentHour() {
    return dates.has(DateField.HOUR) && !dates.isConstant(DateField.HOUR);
  }

  /** Returns whether it prints the year of the ISO week, but not the week. */
  public boolean printsWeekYearWithoutWeek() {
    return (dates.has(DateField.WEEK_YEAR) || dates.has(DateField.WEEK_YEAR_OF_CENTURY))
        && !dates.has(DateField.WEEK);
  }

  /** Returns whether it prints the cluster's epoch. */
  public boolean printsEpoch() {
    return tokens.stream().anyMatch(token -> token instanceof Token.Epoch);
  }

  /** Returns whether all its date fields are equal for both moments. */
  public boolean printsSameDate(LocalDateTime a, LocalDateTime b) {
    return dates.printsSame(a, b);
  }

  /** Returns whether both templates may print the same text. If false, they never do. */
  public boolean overlaps(Template other) {
    return TemplateComparison.overlap(tokens, other.tokens);
  }

  /**
   * Returns whether this template can replace another while the counters continue: none of its
   * texts equals one that the other printed for a different series, period or value.
   */
  public boolean canFollow(Template former) {
    boolean samePeriods = recurrence.equals(former.recurrence);
    if (isOpaque() || former.isOpaque()) {
      return samePeriods && text.equals(former.text);
    }
    return hasSeries == former.hasSeries
        && ((samePeriods
                && TemplateComparison.differSafelyInWidth(tokens, former.tokens, recurrence))
            || !overlaps(former));
  }

  /** Returns whether it has {@code {node}}. */
  public boolean printsNode() {
    return tokens.stream().anyMatch(Token.Node.class::isInstance);
  }

  /** Returns whether every node always prints a value the same way. */
  public boolean isRepeatable() {
    return tokens.stream()
        .noneMatch(token -> token instanceof Token.Random || token instanceof Token.Node);
  }

  /** Returns whether the value or any random symbols are printed in a base. */
  public boolean usesBase(NumberBase wanted) {
    return base() == wanted
        || tokens.stream()
            .anyMatch(token -> token instanceof Token.Random random && random.base() == wanted);
  }

  /** Returns whether it uses a feature added after the first version of templates. */
  public boolean usesExtendedSyntax() {
    return tokens.stream().anyMatch(Token::isExtendedSyntax);
  }

  /**
   * Returns whether it uses a series, the document's date, an unpadded month or day, a space or a
   * character outside ASCII. Nodes from before the register reject these.
   */
  public boolean usesRegisterSyntax() {
    return hasSeries
        || printsDocumentDate()
        || !LiteralText.isPlain(text)
        || tokens.stream().anyMatch(token -> token instanceof Token.Date && !token.isFixedWidth());
  }

  /**
   * Prints an ID.
   *
   * @param period the value's period; null if and only if the line never resets
   * @throws IllegalArgumentException if the value is above {@link #valueMax}, {@link #prints}
   *     rejects the period, or the context lacks a valid series or a date in the period that the
   *     template needs
   */
  public String print(@Nullable Period period, long number, TemplateContext context) {
    if (hasSeries && context.series() == null) {
      throw new IllegalArgumentException("%s needs a series".formatted(text));
    }
    if (printsDocumentDate() && context.date() == null) {
      throw new IllegalArgumentException("%s needs a date".formatted(text));
    }
    return printMasked(period, number, context);
  }

  /**
   * As {@link #print}, but prints {@code *} for a series or date that the context lacks, and for
   * check digits that depend on it.
   */
  public String printMasked(@Nullable Period period, long number, TemplateContext context) {
    if (number < 0 || number > valueMax) {
      throw new IllegalArgumentException(
          "value %d is not within 0..%d, what %s can print".formatted(number, valueMax, text));
    }
    String series = hasSeries ? context.series() : null;
    if (series != null && !isSeries(series)) {
      throw new IllegalArgumentException("'%s' is not a valid series".formatted(series));
    }
    Period hour = printsDocumentDate() ? hourOf(period, context.date()) : null;
    boolean masked = (hasSeries && series == null) || (printsDocumentDate() && hour == null);
    StringBuilder id = new StringBuilder(48);
    Token.Check inFront = null;
    int placeInFront = 0;
    for (Token token : tokens) {
      switch (token) {
        case Token.Literal(String literal) -> id.append(literal);
        case Token.Sequence(_, int widthMin, _, NumberBase base) ->
            base.append(id, number, widthMin);
        case Token.Opaque(_, int width, NumberBase base) ->
            base.append(id, context.permuted(number), width);
        case Token.Date(_, DateField field, int widthMin) -> {
          Period source = dates.isConstant(field) ? required(period) : hour;
          if (source == null) {
            id.append(MASK);
          } else {
            NumberBase.BASE10.append(id, field.of(source), widthMin);
          }
        }
        case Token.Series _ -> id.append(series == null ? String.valueOf(MASK) : series);
        case Token.Check check -> {
          if (masked) {
            id.append(MASK);
          } else if (check.checksum().isInFront()) {
            inFront = check;
            placeInFront = id.length();
            id.repeat('0', check.widthMin());
          } else {
            id.append(check.checksum().over(id));
          }
        }
        case Token.Random(_, int width, NumberBase base) -> {
          for (int i = 0; i < width; i++) {
            id.append(base.symbol(context.random(base.radix())));
          }
        }
        case Token.Node _ -> id.append(context.node());
        case Token.Epoch _ -> NumberBase.BASE10.append(id, context.epoch(), 1);
      }
    }
    if (inFront != null) {
      String digits = inFront.checksum().within(id, placeInFront);
      id.replace(placeInFront, placeInFront + digits.length(), digits);
    }
    return id.toString();
  }

  /**
   * Parses an ID, even one with wrong check digits; returns empty if it does not match the
   * template.
   */
  public Optional<PrintedId> read(String id) {
    return TemplateReading.read(tokens, dates, id).filter(this::isPrinted);
  }

  /**
   * Parses what {@link #printMasked} printed with a mask; returns empty unless the rest identifies
   * the period and the value.
   */
  Optional<PrintedId> readMasked(String id) {
    Predicate<Token> series = token -> token instanceof Token.Series;
    Predicate<Token> date =
        token -> token instanceof Token.Date part && !dates.isConstant(part.field());
    return Stream.of(series, date, series.or(date))
        .filter(masked -> tokens.stream().anyMatch(masked))
        .flatMap(
            masked -> readMasked(id, masked.or(token -> token instanceof Token.Check)).stream())
        .findFirst();
  }

  private Optional<PrintedId> readMasked(String id, Predicate<Token> masked) {
    Token mask = new Token.Literal(String.valueOf(MASK));
    List<Token> rest = tokens.stream().map(token -> masked.test(token) ? mask : token).toList();
    try {
      UniquenessProof.require(rest, recurrence);
    } catch (MalformedTemplateException e) {
      return Optional.empty();
    }
    return new Template(text, recurrence, rest).read(id);
  }

  /**
   * Returns the IDs that a string may mean if it was typed by hand or stored as a number in a
   * spreadsheet.
   *
   * @return the string itself if it is a valid ID; several IDs if it is ambiguous; none if it
   *     resembles no ID of the template
   */
  public Set<String> spellings(String typed) {
    return TemplateSpelling.of(tokens, this::read, typed);
  }

  /** Returns the ID of a number, if its decimal digits are all that vary, and its only digits. */
  Optional<String> printAlone(long number) {
    StringBuilder id = new StringBuilder();
    for (Token token : tokens) {
      if (token instanceof Token.Literal(String literal)
          && literal.chars().noneMatch(Character::isDigit)) {
        id.append(literal);
      } else if (token instanceof Token.Sequence && base() == NumberBase.BASE10) {
        base().append(id, number, width());
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(id.toString());
  }

  /** A date outside the period is refused, because its text may belong to another period. */
  private @Nullable Period hourOf(@Nullable Period period, @Nullable LocalDateTime date) {
    if (date == null) {
      return null;
    }
    if (recurrence.reset() != Reset.NONE
        && !recurrence.periodOf(date.toLocalDate(), date.getHour()).equals(required(period))) {
      throw new IllegalArgumentException("%s is not in the period %s".formatted(date, period));
    }
    return dates.hourOf(date.toLocalDate(), date.getHour());
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private Period required(@Nullable Period period) {
    if (period == null || !period.recurrence().equals(recurrence) || !prints(period)) {
      throw new IllegalArgumentException("%s can't print the period %s".formatted(text, period));
    }
    return period;
  }

  private boolean isPrinted(PrintedId id) {
    return id.period().filter(period -> !prints(period)).isEmpty();
  }

  private static long valueMax(Token value) {
    return switch (value) {
      case Token.Sequence(_, _, int widthMax, NumberBase base) ->
          widthMax == base.widthMax() ? Long.MAX_VALUE : base.capacity(widthMax) - 1;
      case Token.Opaque(_, int width, NumberBase base) -> base.capacity(width) - 1;
      default -> throw new IllegalStateException("unreachable: chosen when made");
    };
  }

  @Override
  public String toString() {
    return text;
  }
}
