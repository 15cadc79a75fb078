package io.tidemark.http.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a POST or PATCH whose repetition changes nothing more, as HTTP demands of every PUT and
 * DELETE. Such a route accepts an {@code Idempotency-Key} without storing it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Idempotent {}
