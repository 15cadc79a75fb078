package io.tidemark.core.namespace;

import io.tidemark.core.value.FieldFault;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.TypeIdText;
import io.tidemark.layout.UuidRendering;
import java.util.List;

/** The format options of a namespace's kind. Their {@link #frozenPart} can never change. */
public sealed interface Form {

  /** The kind has no options, or they are part of the sequence rule. */
  record Fixed() implements Form {}

  /** How {@code uuid7} and {@code uuid4} are written. */
  record Rendered(UuidRendering rendering) implements Form {}

  /**
   * The prefix of a {@code typeid}.
   *
   * @param prefix may be empty
   */
  record Prefixed(String prefix) implements Form {}

  /** The bit layout of a {@code snowflake} or {@code snowflake53}. */
  record LaidOut(SnowflakeRule layout) implements Form {}

  /** Returns the default form of a kind. */
  static Form standardOf(Kind kind) {
    return switch (kind) {
      case UUID7, UUID4 -> new Rendered(UuidRendering.CANONICAL);
      case TYPEID -> new Prefixed("");
      case SNOWFLAKE -> new LaidOut(SnowflakeRule.of(SnowflakeLayout.DEFAULT));
      case SNOWFLAKE53 -> new LaidOut(SnowflakeRule.of(SnowflakeLayout.DEFAULT_53));
      case ULID, SEQUENCE, KSUID, NANOID, OBJECTID, TIMESTAMP -> new Fixed();
    };
  }

  /** Returns the name of the rule's field that sets this form. */
  default String field() {
    return switch (this) {
      case Fixed _ -> "kind";
      case Rendered _ -> "rendering";
      case Prefixed _ -> "prefix";
      case LaidOut _ -> "layout";
    };
  }

  /**
   * Returns the form without the range of worker numbers. The range may change, because the windows
   * of a number never overlap, whichever range it was claimed from.
   */
  default Form frozenPart() {
    return this instanceof LaidOut(SnowflakeRule layout)
        ? new LaidOut(layout.withWorkers(null))
        : this;
  }

  /** Validates this form for a kind. Returns an empty list if it is valid. */
  default List<FieldFault> faults(Kind kind) {
    if (!getClass().equals(standardOf(kind).getClass())) {
      return List.of(
          new FieldFault("kind", "%s has no %s".formatted(NamespaceRules.textOf(kind), field())));
    }
    return switch (this) {
      case Fixed _, Rendered _ -> List.of();
      case Prefixed(String prefix) ->
          TypeIdText.isPrefix(prefix)
              ? List.of()
              : List.of(
                  new FieldFault(
                      "prefix",
                      "must have at most %d characters of a-z and '_', the first and the last a letter"
                          .formatted(TypeIdText.PREFIX_LENGTH_MAX)));
      case LaidOut(SnowflakeRule layout) ->
          layout.faults(
              kind == Kind.SNOWFLAKE53 ? SnowflakeLayout.BITS_MAX_53 : SnowflakeLayout.BITS_MAX);
    };
  }
}
