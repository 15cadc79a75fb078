package io.tidemark.http.annotation;

import io.tidemark.node.service.request.Problem;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the errors that are specific to a route or to all routes of a class, for the OpenAPI
 * document.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Errors {
  /** The codes. */
  Problem.Code[] value();
}
