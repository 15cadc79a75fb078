package io.tidemark.http.json;

/** A request record with rules that its annotations can't express. */
public interface Validated {

  /**
   * Records the violations. A field that is already known to be missing or invalid holds null or,
   * if it is required, an empty value; further errors for it are ignored.
   */
  void validate(FieldErrors errors);
}
