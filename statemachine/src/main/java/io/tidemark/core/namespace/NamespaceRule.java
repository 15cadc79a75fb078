package io.tidemark.core.namespace;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.layout.KsuidLayout;
import io.tidemark.layout.ObjectIdLayout;
import io.tidemark.layout.TimestampLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a namespace: how its IDs look and how they are issued. The constructor does
 * not validate it; see {@link #faults()}.
 *
 * @param kind frozen
 * @param sequence present only for {@link Kind#SEQUENCE}
 * @param description free text
 * @param labels arbitrary key-value pairs
 * @param form the format options of the kind; frozen
 * @param retentionMillis how long documents are kept; 0 for ever
 * @param closing the date up to which documents can no longer be added or changed
 */
public record NamespaceRule(
    Kind kind,
    @Nullable SequenceRule sequence,
    String description,
    SortedMap<String, String> labels,
    Form form,
    long retentionMillis,
    Closing closing) {

  /** The longest retention short of for ever: a thousand years. */
  public static final long RETENTION_MILLIS_MAX = 365_250 * 86_400_000L;

  /** The maximum length of a description, label name or label value. */
  public static final int TEXT_LENGTH_MAX = 256;

  /** The maximum total length of description and labels, which keeps the row small. */
  public static final int TEXTS_LENGTH_MAX = 2_048;

  /** The maximum number of labels. */
  public static final int LABELS_MAX = 32;

  /** The feature level that added forms, and the kinds after {@link Kind#SEQUENCE}. */
  static final int FORMS_LEVEL = 2;

  /** The feature level that added templates and periods. */
  static final int TEMPLATES_LEVEL = 2;

  /**
   * The feature level that added options for statutory numbering (quarters, fiscal years, two-digit
   * years, more check digits), and layouts with fewer time bits.
   */
  public static final int STATUTORY_LEVEL = 4;

  public NamespaceRule {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** Creates a rule that closes nothing. */
  public NamespaceRule(
      Kind kind,
      @Nullable SequenceRule sequence,
      String description,
      SortedMap<String, String> labels,
      Form form,
      long retentionMillis) {
    this(kind, sequence, description, labels, form, retentionMillis, Closing.NONE);
  }

  /** Creates a rule for a kind that has no number line. */
  public static NamespaceRule of(Kind kind) {
    return of(kind, Form.standardOf(kind));
  }

  /** Creates a rule for a sequence. */
  public static NamespaceRule of(SequenceRule sequence) {
    Form form = Form.standardOf(Kind.SEQUENCE);
    return new NamespaceRule(Kind.SEQUENCE, sequence, "", Collections.emptySortedMap(), form, 0);
  }

  /** Creates a rule with a custom form, for a kind that has no number line. */
  public static NamespaceRule of(Kind kind, Form form) {
    return new NamespaceRule(kind, null, "", Collections.emptySortedMap(), form, 0);
  }

  /** Returns a copy with another closing. */
  public NamespaceRule withClosing(Closing other) {
    return new NamespaceRule(kind, sequence, description, labels, form, retentionMillis, other);
  }

  /** Returns the time zone of its documents' dates. */
  public String zone() {
    return sequence == null ? SequenceRule.ZONE_DEFAULT : sequence.periods().zone();
  }

  /** Returns a copy with another description. */
  public NamespaceRule withDescription(String other) {
    return new NamespaceRule(kind, sequence, other, labels, form, retentionMillis, closing);
  }

  /** Returns whether two rules differ at most in their descriptions and labels. */
  boolean equalsExceptText(NamespaceRule other) {
    return other.equals(
        new NamespaceRule(
            kind, sequence, other.description, other.labels, form, retentionMillis, closing));
  }

  /** Returns a copy with another retention. */
  public NamespaceRule withRetention(long millis) {
    return new NamespaceRule(kind, sequence, description, labels, form, millis, closing);
  }

  /** Validates the rule. Returns an empty list if it can be stored. */
  public List<FieldFault> faults() {
    List<FieldFault> faults = new ArrayList<>(form.faults(kind));
    if (kind == Kind.SEQUENCE && sequence == null) {
      faults.add(new FieldFault("kind", "a sequence needs a sequence rule"));
    }
    if (kind != Kind.SEQUENCE && sequence != null) {
      faults.add(
          new FieldFault(
              "kind",
              "only a sequence has mode, start, step, max, range sizes, template, reset,"
                  + " year_starts, late and zone"));
    }
    if (sequence != null) {
      faults.addAll(sequence.faults());
    }
    if (retentionMillis < 0 || retentionMillis > RETENTION_MILLIS_MAX) {
      faults.add(
          new FieldFault(
              "retention", "is longer than 1000 years; leave it out to keep documents for ever"));
    }
    if (!closing.isValid()) {
      faults.add(new FieldFault("closed_through", "is not a date that ends at the stated time"));
    }
    if (description.length() > TEXT_LENGTH_MAX) {
      faults.add(
          new FieldFault("description", "is longer than %d characters".formatted(TEXT_LENGTH_MAX)));
    }
    int texts = description.length();
    for (Map.Entry<String, String> label : labels.entrySet()) {
      texts += label.getKey().length() + label.getValue().length();
    }
    if (texts > TEXTS_LENGTH_MAX) {
      faults.add(
          new FieldFault(
              "labels",
              "and description have %d characters together, more than %d"
                  .formatted(texts, TEXTS_LENGTH_MAX)));
    }
    if (labels.size() > LABELS_MAX) {
      faults.add(new FieldFault("labels", "are more than %d".formatted(LABELS_MAX)));
    }
    labels.forEach((name, value) -> {
      if (name.isEmpty() || name.length() > TEXT_LENGTH_MAX || value.length() > TEXT_LENGTH_MAX) {
        faults.add(
            new FieldFault(
                "labels", "a name or value is empty or longer than %d".formatted(TEXT_LENGTH_MAX)));
      }
    });
    return List.copyOf(faults);
  }

  /**
   * Returns the time at which the rule runs out of IDs.
   *
   * @return Unix time in milliseconds; empty if that is not before the year 10889, or if the rule
   *     is invalid
   */
  public OptionalLong exhaustionMillis() {
    return switch (form) {
      case Form.LaidOut(SnowflakeRule layout) ->
          faults().isEmpty()
              ? OptionalLong.of(layout.layout().exhaustion().toEpochMilli())
              : OptionalLong.empty();
      case Form.Fixed _, Form.Rendered _, Form.Prefixed _ ->
          switch (kind) {
            case KSUID -> OptionalLong.of(KsuidLayout.END_MILLIS);
            case OBJECTID -> OptionalLong.of(ObjectIdLayout.END_MILLIS);
            case TIMESTAMP -> OptionalLong.of(TimestampLayout.END_MILLIS);
            default -> OptionalLong.empty();
          };
    };
  }

  /**
   * Returns the lowest feature level that supports this rule. Older versions could not decode it.
   */
  public int featureLevel() {
    if (kind == Kind.TIMESTAMP) {
      return FeatureLevel.TIMESTAMPS;
    }
    if (!closing.equals(Closing.NONE)) {
      return Math.max(FeatureLevel.CLOSED_BOOKS, withClosing(Closing.NONE).featureLevel());
    }
    if (retentionMillis != 0) {
      return Math.max(
          FeatureLevel.RETENTION, sequence == null ? levelOfForm() : sequence.featureLevel());
    }
    return switch (kind) {
      case UUID7, UUID4, ULID, SNOWFLAKE -> form.equals(Form.standardOf(kind)) ? 1 : levelOfForm();
      case SEQUENCE -> sequence == null ? 1 : sequence.featureLevel();
      case SNOWFLAKE53, TYPEID, KSUID, NANOID, OBJECTID, TIMESTAMP -> levelOfForm();
    };
  }

  private int levelOfForm() {
    return form instanceof Form.LaidOut(SnowflakeRule layout) ? layout.featureLevel() : FORMS_LEVEL;
  }

  /**
   * Returns the frozen fields in which the other rule differs. They are immutable once IDs may have
   * been issued, because a change could produce duplicates.
   */
  public List<String> frozenFieldsChangedBy(NamespaceRule other) {
    if (kind != other.kind) {
      return List.of("kind");
    }
    List<String> changed = new ArrayList<>();
    if (!form.frozenPart().equals(other.form.frozenPart())) {
      changed.add(form.field());
    }
    SequenceRule mine = sequence;
    SequenceRule theirs = other.sequence;
    if (mine == null || theirs == null) {
      return List.copyOf(changed);
    }
    if (mine.mode() != theirs.mode()) {
      changed.add("mode");
    }
    if (mine.start() != theirs.start()) {
      changed.add("start");
    }
    if (mine.step() != theirs.step()) {
      changed.add("step");
    }
    if (!Objects.equals(mine.template(), theirs.template())) {
      changed.add("template");
    }
    if (mine.periods().reset() != theirs.periods().reset()) {
      changed.add("reset");
    }
    if (!mine.periods().zone().equals(theirs.periods().zone())) {
      changed.add("zone");
    }
    if (!mine.periods().yearStart().equals(theirs.periods().yearStart())) {
      changed.add("year_starts");
    }
    if (mine.numbering().earlyMillis() != theirs.numbering().earlyMillis()) {
      changed.add("early");
    }
    if (mine.numbering().seriesCounter() != theirs.numbering().seriesCounter()) {
      changed.add("series_counter");
    }
    return List.copyOf(changed);
  }
}
