package io.tidemark.template;

import io.tidemark.period.Period;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The compiled format of a sequence's IDs, such as {@code
 * ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}}.
 *
 * <ol>
 *   <li>Different (period, value) pairs produce different strings: see {@link UniquenessProof}.
 *   <li>Parsing a string returns the pair that it was printed from.
 *   <li>Values above {@link #valueMax}, and periods that {@link #prints} rejects, are never
 *       printed.
 * </ol>
 */
public final class Template {

  /** The maximum length of a template. */
  public static final int TEXT_LENGTH_MAX = 200;

  /** The maximum length of a printed ID. */
  public static final int ID_LENGTH_MAX = 200;

  /** The maximum length of a node name. */
  public static final int NODE_LENGTH_MAX = 63;

  private final String text;
  private final Recurrence recurrence;
  private final List<Token> tokens;

  /** The two-digit year fields. */
  private final List<DateField> ofCentury;

  private final Token value;
  private final long valueMax;

  /** The tokens must have passed the {@link UniquenessProof}. */
  Template(String text, Recurrence recurrence, List<Token> tokens) {
    this.text = text;
    this.recurrence = recurrence;
    this.tokens = tokens;
    this.ofCentury =
        tokens.stream()
            .flatMap(t -> t instanceof Token.Date(_, DateField field) ? Stream.of(field) : null)
            .filter(DateField::isOfCentury)
            .toList();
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
    if (text.length() > TEXT_LENGTH_MAX) {
      throw new MalformedTemplateException(
          "has %d characters, more than %d".formatted(text.length(), TEXT_LENGTH_MAX));
    }
    List<Token> tokens = TemplateParser.parse(text);
    UniquenessProof.require(tokens, recurrence);
    int widthMax = tokens.stream().mapToInt(Token::widthMax).sum();
    if (widthMax > ID_LENGTH_MAX) {
      throw new MalformedTemplateException(
          "may print %d characters, more than %d".formatted(widthMax, ID_LENGTH_MAX));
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
    return ofCentury.isEmpty()
        || ofCentury.stream().allMatch(field -> field.isWithinCentury(period));
  }

  /** Returns whether every node always prints a value the same way. */
  public boolean isRepeatable() {
    return tokens.stream()
        .noneMatch(token -> token instanceof Token.Random || token instanceof Token.Node);
  }

  /** Returns whether it uses a feature added after the first version of templates. */
  public boolean usesExtendedSyntax() {
    return tokens.stream().anyMatch(Token::isExtendedSyntax);
  }

  /**
   * Prints an ID.
   *
   * @param period the value's period; null if and only if the line never resets
   * @throws IllegalArgumentException if the value is above {@link #valueMax}, or {@link #prints}
   *     rejects the period
   */
  public String print(@Nullable Period period, long number, TemplateContext context) {
    if (number < 0 || number > valueMax) {
      throw new IllegalArgumentException(
          "value %d is not within 0..%d, what %s can print".formatted(number, valueMax, text));
    }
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
        case Token.Date(_, DateField field) ->
            NumberBase.BASE10.append(id, field.of(required(period)), field.width());
        case Token.Check check -> {
          if (check.checksum().isInFront()) {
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
    return TemplateReading.read(tokens, recurrence, id).filter(this::isPrinted);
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
