package io.tidemark.http.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a route that shows or hands out other tenants' data or a secret, although its permission in
 * general doesn't. Once the cluster has had a root key, the permission is required in every access
 * mode.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Confidential {}
