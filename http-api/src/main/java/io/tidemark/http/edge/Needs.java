package io.tidemark.http.edge;

import io.tidemark.access.Permission;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a caller needs for a route. Every route has this or {@link ForAnyone}; one with neither is
 * refused to everybody. If the permission is about namespaces and the path has a {@code name}, it
 * is needed for that one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Needs {
  /** The permission. */
  Permission value();

  /** Permissions that are accepted instead. */
  Permission[] or() default {};
}
