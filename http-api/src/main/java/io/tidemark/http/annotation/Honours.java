package io.tidemark.http.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the guards that a writing route evaluates itself, atomically with its change. A request
 * with any other guard is refused before the route runs; but see {@link Idempotent}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Honours {
  /** The guards. */
  Guard[] value();

  /** A header with which a client protects a write against a concurrent change or a repetition. */
  enum Guard {
    IF_MATCH("If-Match"),
    IF_NONE_MATCH("If-None-Match"),
    IDEMPOTENCY_KEY("Idempotency-Key");

    private final String header;

    Guard(String header) {
      this.header = header;
    }

    public String header() {
      return header;
    }
  }
}
