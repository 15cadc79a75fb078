package io.tidemark.tools.client;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an option or argument for which an empty or blank value has a meaning, such as no note or
 * no upper bound. All others are refused when empty.
 *
 * <p>Don't mark one whose empty value would select another object, or all of them.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface MayBeEmpty {}
