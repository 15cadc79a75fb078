/**
 * Templates, which define the format of a sequence's IDs. The deterministic core uses them to
 * validate rules, so they depend only on their input: not on the locale, time zone tables or the
 * JDK version.
 */
@NullMarked
package io.tidemark.template;

import org.jspecify.annotations.NullMarked;
