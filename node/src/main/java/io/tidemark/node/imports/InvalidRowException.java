package io.tidemark.node.imports;

import io.tidemark.core.value.FieldFault;

/** A field of a row can't be read. */
final class InvalidRowException extends Exception {

  private static final long serialVersionUID = 1;

  private final String field;
  private final String detail;

  InvalidRowException(String field, String detail) {
    super(field + " " + detail, null, false, false);
    this.field = field;
    this.detail = detail;
  }

  FieldFault faultOf(int row) {
    return new FieldFault("documents[%d].%s".formatted(row, field), detail);
  }
}
