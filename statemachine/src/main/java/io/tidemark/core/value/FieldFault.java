package io.tidemark.core.value;

/**
 * A validation error in one field of a request.
 *
 * @param field the field's JSON name, such as {@code step}
 * @param detail what is wrong and what would be valid
 */
public record FieldFault(String field, String detail) {}
