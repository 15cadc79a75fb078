package io.tidemark.http.annotation;

import io.tidemark.access.Permission;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the permission that a route requires. Every route must have this or {@link PublicRoute};
 * a route with neither rejects all requests. For a namespace permission, the path variable {@code
 * name}, if present, is the namespace checked.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface RequiresPermission {
  /** The permission. */
  Permission value();

  /** Permissions that are accepted instead. */
  Permission[] or() default {};

  /**
   * Permissions that suffice if the query has {@code dry_run=true}. The context of a request that
   * is admitted this way is a dry run's, so its commands are never proposed.
   */
  Permission[] dryRun() default {};
}
