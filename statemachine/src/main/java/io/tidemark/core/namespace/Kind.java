package io.tidemark.core.namespace;

/** What an ID looks like and how it stays unique. */
public enum Kind {
  /** RFC 9562 version 7; unique by incarnation, window and counter. */
  UUID7,
  /** RFC 9562 version 4; random, so unique only with high probability. */
  UUID4,
  /** ULID; unique in the same way as {@link #UUID7}. */
  ULID,
  /** 63 bits of time, worker and sequence; unique by the worker number's window. */
  SNOWFLAKE,
  /** The values of a number line; unique by reserved ranges. */
  SEQUENCE,
  /** Like {@link #SNOWFLAKE}, but at most 2^53 - 1, so that it fits a JavaScript number. */
  SNOWFLAKE53,
  /** A {@link #UUID7} in base 32 with a prefix, as in the TypeID specification. */
  TYPEID,
  /** KSUID; unique in the same way as {@link #UUID7}. */
  KSUID,
  /** 21 random symbols; unique only with high probability. */
  NANOID,
  /** The ObjectID of BSON; unique by incarnation, second and counter. */
  OBJECTID,
  /** The time and a counter in 63 bits; unique and ordered by the ranges of one line. */
  TIMESTAMP;

  /**
   * Returns whether this kind can be issued without a namespace. Sequences and timestamps need one
   * for their number line, and TypeIDs for their prefix.
   */
  public boolean isBuiltIn() {
    return this != SEQUENCE && this != TYPEID && this != TIMESTAMP;
  }
}
