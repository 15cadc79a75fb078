package io.tidemark.http.json;

/** Collects the errors of one JSON object, so that the client sees all of them at once. */
public interface FieldErrors {

  /**
   * Records an error for a field. Only the first error per field is kept, so that a value of the
   * wrong type is not also reported as missing.
   */
  void addError(String name, String detail);
}
