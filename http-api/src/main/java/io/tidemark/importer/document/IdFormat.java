package io.tidemark.importer.document;

import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.importer.table.UnreadableFileException;
import io.tidemark.layout.CopiedText;
import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import io.tidemark.template.MalformedTemplateException;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import io.tidemark.template.TypedIds;
import io.tidemark.template.UnreadableIdException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the IDs of a namespace by its current rule. Only the cluster knows former templates,
 * so a text that doesn't fit may still be an ID. Not thread-safe.
 */
public final class IdFormat {

  /** UUIDs, ULIDs and the like. */
  private static final Pattern TOKEN = Pattern.compile("(?i:urn:uuid:)?\\{?[\\w-]{20,100}}?");

  private static final Pattern UUID_DECORATION = Pattern.compile("(?i)^urn:uuid:|[-{}]");
  private static final int UUID_DIGITS = 32;

  private final String kind;

  /** The current one; empty if there is none. */
  private final List<Template> templates;

  /** Null if the IDs are neither templated nor numbers. */
  private final @Nullable TypedIds typed;

  /** Each row asks several questions about its ID. */
  private String latestText = "";

  private Optional<TypedIds.Match> latestMatch = Optional.empty();

  private IdFormat(String kind, List<Template> templates) {
    this.kind = kind;
    this.templates = templates;
    this.typed =
        (kind.equals("sequence") || kind.startsWith("snowflake"))
            ? new TypedIds(templates, _ -> Optional.empty())
            : null;
  }

  /** Returns the format of a namespace's IDs. */
  public static IdFormat of(Namespace namespace) {
    return new IdFormat(namespace.kind(), templates(namespace.sequence()));
  }

  /** Returns whether a namespace prints its values in a secret order. */
  public static boolean isOpaque(Namespace namespace) {
    return templates(namespace.sequence()).stream().anyMatch(Template::isOpaque);
  }

  private static List<Template> templates(Namespace.@Nullable SequenceSettings rule) {
    if (rule == null || rule.template() == null) {
      return List.of();
    }
    Reset reset =
        rule.reset() == null ? Reset.NONE : Reset.valueOf(rule.reset().toUpperCase(Locale.ROOT));
    YearStart yearStart =
        Optional.ofNullable(rule.yearStarts())
            .flatMap(YearStart::parse)
            .orElse(YearStart.JANUARY_1);
    try {
      return List.of(Template.compile(rule.template(), new Recurrence(reset, yearStart)));
    } catch (MalformedTemplateException e) {
      throw new UnreadableFileException(
          "can't be read with the template %s; use the cluster's release of tidemark"
              .formatted(rule.template()));
    }
  }

  /** Returns whether the text is an ID in any spelling. */
  boolean fits(String text) {
    return typed == null ? TOKEN.matcher(text).matches() : match(text).isPresent();
  }

  /** Refuses other texts much faster than {@link #fits}, which tries their spellings. */
  boolean fitsExactly(String text) {
    if (typed == null) {
      return fits(text);
    }
    return (templates.isEmpty()
            ? CopiedText.isDigits(text)
            : templates.getFirst().read(text).isPresent())
        && match(text).filter(id -> id.id().equals(text)).isPresent();
  }

  /** Returns the period, series and date that the ID prints. */
  public Optional<PrintedId> read(String text) {
    return match(text).map(TypedIds.Match::printed);
  }

  /** Returns the ID as the template prints it, or else the text. */
  public String printed(String text) {
    return match(text).map(TypedIds.Match::id).orElse(text);
  }

  /** Returns a text that is the same for all spellings of an ID. */
  public String key(String text) {
    return switch (kind) {
      case "uuid4", "uuid7" -> {
        String digits = UUID_DECORATION.matcher(text).replaceAll("");
        yield digits.length() == UUID_DIGITS ? digits.toLowerCase(Locale.ROOT) : text;
      }
      case "ulid", "objectid", "typeid" -> text.toLowerCase(Locale.ROOT);
      default -> printed(text);
    };
  }

  private Optional<TypedIds.Match> match(String text) {
    if (!text.equals(latestText)) {
      latestText = text;
      latestMatch = parse(text);
    }
    return latestMatch;
  }

  private Optional<TypedIds.Match> parse(String text) {
    if (typed == null || text.isEmpty() || text.length() > Template.ID_LENGTH_MAX) {
      return Optional.empty();
    }
    try {
      TypedIds.Match match = typed.read(text);
      // Look-alikes would make a number of a word such as "oil".
      return (match.id().equalsIgnoreCase(text) || hasDigit(text))
          ? Optional.of(match)
          : Optional.empty();
    } catch (UnreadableIdException e) {
      return Optional.empty();
    }
  }

  static boolean hasDigit(String text) {
    return text.chars().anyMatch(Character::isDigit);
  }
}
