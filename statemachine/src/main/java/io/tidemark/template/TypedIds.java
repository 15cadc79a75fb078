package io.tidemark.template;

import io.tidemark.layout.CopiedText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the IDs of a sequence as people and spreadsheets write them, for changes that can't be
 * undone. A search may offer every {@linkplain Template#spellings spelling}; this never guesses.
 *
 * <ol>
 *   <li>A text that a template prints exactly is that ID.
 *   <li>Any other text must have one reading. {@code 2026-17} is {@code 2026-0017}, but {@code
 *       2026.1} may be {@code 2026.001} or a spreadsheet's {@code 2026.100}.
 *   <li>Almost any text can be a series, so a respelled ID opens a new one only if it has the
 *       template's separators, is not another ID with a suffix, and the series is not an existing
 *       one in another case.
 * </ol>
 */
public final class TypedIds {

  /** A decimal fraction; the group leaves out its trailing zeros. */
  private static final Pattern FRACTION = Pattern.compile("(\\d+\\.\\d*[1-9])0*");

  private static final Pattern LETTERS_AND_ZEROS = Pattern.compile("[\\p{L}\\p{M}0]");

  private final List<Template> templates;
  private final Function<String, Optional<String>> existingSeries;

  /**
   * Creates a reader.
   *
   * @param templates the sequence's templates, newest first; empty if its IDs are plain numbers
   * @param existingSeries returns the given series if it exists, or else one that differs from it
   *     only in case. It is called only for IDs that aren't written as printed
   */
  public TypedIds(List<Template> templates, Function<String, Optional<String>> existingSeries) {
    this.templates = List.copyOf(templates);
    this.existingSeries = existingSeries;
  }

  /**
   * An ID that was read.
   *
   * @param id as the sequence prints it
   * @param templateIndex the position of its template in the reader's list; 0 for a plain number
   */
  public record Match(String id, int templateIndex, PrintedId printed) {}

  /** Returns the one ID that the text stands for. Its check digits, if any, are correct. */
  public Match read(String text) throws UnreadableIdException {
    Optional<Match> exact = exact(text);
    Match match = exact.isPresent() ? exact.get() : respelled(text);
    if (match.printed().check() == PrintedId.Check.INVALID) {
      throw new UnreadableIdException("has wrong check digits; compare it with the document", true);
    }
    return match;
  }

  /**
   * As {@link #read}, but also accepts {@code 17} for {@code ORD-0017}. Not for files, in which any
   * column of numbers would then fit.
   */
  public Match readIdOrNumber(String text) throws UnreadableIdException {
    try {
      return read(text);
    } catch (UnreadableIdException e) {
      return ofNumber(text).orElseThrow(() -> e);
    }
  }

  private Optional<Match> ofNumber(String text) {
    try {
      long number = new TypedIds(List.of(), existingSeries).read(text).printed().number();
      return templates.stream()
          .findFirst()
          .flatMap(newest -> newest.printAlone(number))
          .flatMap(this::exact);
    } catch (UnreadableIdException _) {
      return Optional.empty();
    }
  }

  /** As {@link #read}, but also accepts the {@code *} of {@link Template#printMasked}. */
  public Match readMasked(String text) throws UnreadableIdException {
    Optional<Match> masked = firstMatch(text, Template::readMasked);
    return masked.isPresent() ? masked.get() : read(text);
  }

  private Optional<Match> exact(String text) {
    if (templates.isEmpty()) {
      return CopiedText.isDigits(text)
          ? NumberBase.BASE10.parse(text).stream()
              .mapToObj(number -> new Match(Long.toString(number), 0, PrintedId.plain(number)))
              .findFirst()
          : Optional.empty();
    }
    return firstMatch(text, Template::read);
  }

  private Optional<Match> firstMatch(
      String text, BiFunction<Template, String, Optional<PrintedId>> reader) {
    for (int index = 0; index < templates.size(); index++) {
      Optional<PrintedId> printed = reader.apply(templates.get(index), text);
      if (printed.isPresent()) {
        return Optional.of(new Match(text, index, printed.get()));
      }
    }
    return Optional.empty();
  }

  private Match respelled(String text) throws UnreadableIdException {
    for (String form : CopiedText.forms(text)) {
      Optional<Match> unwrapped = exact(form);
      if (unwrapped.isPresent()) {
        return unwrapped.get();
      }
      Set<String> ids = spellings(form);
      CopiedText.numbers(form).forEach(number -> ids.addAll(spellings(number)));
      if (ids.isEmpty()) {
        continue;
      }
      sameFraction(form).ifPresent(ids::add);
      if (ids.size() > 1) {
        throw new UnreadableIdException(
            "can mean %s; write it as printed".formatted(String.join(" or ", ids)), hasDigit(form));
      }
      Match match = exact(ids.iterator().next()).orElseThrow();
      requireCertainSeries(form, match);
      return match;
    }
    throw misfit(false);
  }

  private Set<String> spellings(String text) {
    Set<String> ids = new LinkedHashSet<>();
    if (templates.isEmpty()) {
      exact(text).ifPresent(number -> ids.add(number.id()));
    }
    templates.forEach(template -> ids.addAll(template.spellings(text)));
    return ids;
  }

  /** Returns the shortest ID that a spreadsheet takes for the same decimal fraction. */
  private Optional<String> sameFraction(String text) {
    Matcher fraction = FRACTION.matcher(text);
    if (!fraction.matches()) {
      return Optional.empty();
    }
    for (int zeros = 0; zeros < NumberBase.BASE10.widthMax(); zeros++) {
      Optional<Match> match = exact(fraction.group(1) + "0".repeat(zeros));
      if (match.isPresent() && match.get().printed().check() != PrintedId.Check.INVALID) {
        return match.map(Match::id);
      }
    }
    return Optional.empty();
  }

  private void requireCertainSeries(String text, Match match) throws UnreadableIdException {
    String series = match.printed().series().orElse(null);
    if (series == null) {
      return;
    }
    String existing = existingSeries.apply(series).orElse(null);
    if (series.equals(existing)) {
      return;
    }
    if (existing != null) {
      throw new UnreadableIdException(
          "would open the series %s, which differs only in case from %s; write it as printed"
              .formatted(series, existing),
          true);
    }
    for (int end = text.length() - 1; end > 0; end--) {
      String start = text.substring(0, end);
      if (!Character.isLetterOrDigit(text.charAt(end))
          && spellings(start).stream().anyMatch(id -> hasSameShape(start, id))) {
        throw new UnreadableIdException(
            "can mean %s with a suffix, or %s in a new series; write it as printed"
                .formatted(start, match.id()),
            true);
      }
    }
    if (!hasSameShape(text, match.id())) {
      throw misfit(hasDigit(text));
    }
  }

  /** Returns whether both have the same separators and digits, apart from zeros. */
  private static boolean hasSameShape(String text, String id) {
    return LETTERS_AND_ZEROS
        .matcher(text)
        .replaceAll("")
        .equals(LETTERS_AND_ZEROS.matcher(id).replaceAll(""));
  }

  private static boolean hasDigit(String text) {
    return text.chars().anyMatch(Character::isDigit);
  }

  private UnreadableIdException misfit(boolean resemblesId) {
    return UnreadableIdException.misfit(
        templates.isEmpty()
            ? "is not a whole number, which the namespace's IDs are"
            : "does not fit the template %s".formatted(templates.getFirst()),
        resemblesId);
  }
}
