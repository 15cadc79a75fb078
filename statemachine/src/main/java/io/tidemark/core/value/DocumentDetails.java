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
 * @param statedDate the document's date according to an import, or {@link #UNKNOWN_DATE}; empty if
 *     {@code date} applies. It is never printed, so it may lie outside the period
 * @param corrects the document that this one corrects, as a credit note does an invoice
 */
public record DocumentDetails(
    String series,
    String date,
    int templateVersion,
    String statedDate,
    @Nullable DocumentId corrects) {

  /**
   * The stated date of a document that was imported without one. It is stored, so it can't change.
   */
  public static final String UNKNOWN_DATE = "unknown";

  /** No series, no date, and the namespace's first template. */
  public static final DocumentDetails NONE = new DocumentDetails("", "", 0);

  private static final int DAY_LENGTH = 10;

  /** Creates the details of a request. The rules add the template's version. */
  public DocumentDetails(String series, String date) {
    this(series, date, 0);
  }

  /** Creates details that have only what the ID prints. */
  public DocumentDetails(String series, String date, int templateVersion) {
    this(series, date, templateVersion, "", null);
  }

  public DocumentDetails withTemplateVersion(int version) {
    return version == templateVersion
        ? this
        : new DocumentDetails(series, date, version, statedDate, corrects);
  }

  public DocumentDetails withStatedDate(String other) {
    return new DocumentDetails(series, date, templateVersion, other, corrects);
  }

  public DocumentDetails withCorrects(@Nullable DocumentId other) {
    return new DocumentDetails(series, date, templateVersion, statedDate, other);
  }

  /** Returns the lowest feature level that supports these details. */
  public int featureLevel() {
    if (corrects != null) {
      return FeatureLevel.CORRECTIONS;
    }
    if (!statedDate.isEmpty()) {
      return FeatureLevel.IMPORT_UPDATES;
    }
    return equals(NONE) ? 1 : FeatureLevel.REGISTER;
  }

  public boolean isDateUnknown() {
    return statedDate.equals(UNKNOWN_DATE);
  }

  /** Returns the date to show. It is empty if it is unknown, or if it is the day of issue. */
  public String documentDate() {
    if (isDateUnknown()) {
      return "";
    }
    return statedDate.isEmpty() ? date : statedDate;
  }

  /** Returns {@link #documentDate} without its hour. */
  public String documentDay() {
    return dayOf(documentDate());
  }

  /** Returns the date without its hour. Days compare like their texts. */
  public String day() {
    return dayOf(date);
  }

  private static String dayOf(String date) {
    return date.length() > DAY_LENGTH ? date.substring(0, DAY_LENGTH) : date;
  }

  /** Returns the start of the date, or null if it is empty or malformed. */
  public @Nullable LocalDateTime dateTime() {
    return parse(date);
  }

  /** Returns the start of {@link #documentDate}, or null if it is empty or malformed. */
  public @Nullable LocalDateTime documentDateTime() {
    return parse(documentDate());
  }

  private static @Nullable LocalDateTime parse(String date) {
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
