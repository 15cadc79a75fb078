package io.tidemark.http.json;

import io.tidemark.node.service.request.DurationText;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a string that holds a {@linkplain DurationText duration}, such as {@code 15m}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER})
public @interface DurationString {

  /** Words that may stand in place of a duration. */
  String[] or() default {};

  /** Whether it may be in years, such as {@code 1y}. */
  boolean years() default false;
}
