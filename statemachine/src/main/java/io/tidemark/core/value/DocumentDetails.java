package io.tidemark.core.value;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/**
 * What the ID of a sequence prints or records besides its period and value. It is stored with the
 * document, so that a replay prints the same text.
 *
 * @param series empty if the template has no series
 * @param date {@code 2026-12-26} or {@code 2026-12-26T15}, in the rule's time zone; may be empty
 * @param templateVersion how often the namespace's template had changed when the ID was issued
 */
public record DocumentDetails(String series, String date, int templateVersion) {

  /** No series, no date, and the namespace's first template. */
  public static final DocumentDetails NONE = new DocumentDetails("", "", 0);

  private static final int DAY_LENGTH = 10;

  /** Creates the details of a request. The rules add the template's version. */
  public DocumentDetails(String series, String date) {
    this(series, date, 0);
  }

  public DocumentDetails withTemplateVersion(int version) {
    return version == templateVersion ? this : new DocumentDetails(series, date, version);
  }

  /** Returns the date without its hour. Days compare like their texts. */
  public String day() {
    return date.length() > DAY_LENGTH ? date.substring(0, DAY_LENGTH) : date;
  }

  /** Returns the start of the date, or null if it is empty or malformed. */
  public @Nullable LocalDateTime dateTime() {
    if (date.isEmpty()) {
      return null;
    }
    try {
      return LocalDateTime.parse(date + (date.length() == DAY_LENGTH ? "T00:00" : ":00"));
    } catch (DateTimeException e) {
      return null;
    }
  }
}
