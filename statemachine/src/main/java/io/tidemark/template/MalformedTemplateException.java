package io.tidemark.template;

/**
 * Thrown for a template that is invalid or could produce duplicates. The message says where and
 * why.
 */
public final class MalformedTemplateException extends Exception {

  private static final long serialVersionUID = 1;

  MalformedTemplateException(String message) {
    super(message);
  }
}
