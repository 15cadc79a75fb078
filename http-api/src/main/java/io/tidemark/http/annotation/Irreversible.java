package io.tidemark.http.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a route whose change can't be taken back. Its responses say so in the field {@value
 * #FIELD}, and have {@value #DRY_RUN} if the query asked for a dry run.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Irreversible {

  String FIELD = "irreversible";
  String DRY_RUN = "dry_run";
  String WARNINGS = "warnings";

  /** Says what is final after the change. */
  String value();
}
