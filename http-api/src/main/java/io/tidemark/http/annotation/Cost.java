package io.tidemark.http.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares how much CPU time a caller can make a route take. Every route must have it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Cost {
  /** The most that one request can cost. */
  Size value();

  /** The classes of cost. */
  enum Size {
    /** The request is about one item, whose size has a limit. It never waits behind bulk work. */
    SMALL,
    /**
     * The caller chooses how many items, as in a list, so the route runs in its tenant's turns. It
     * should read through {@code ClusterState.during}, and may make changes only through {@code
     * ClientCommands}.
     */
    LARGE,
    /** The work has its own bounded queue, as uploads and transactions have. */
    QUEUED
  }
}
