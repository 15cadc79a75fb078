/**
 * The periods of number lines that reset, and their labels. This package only does ISO date
 * arithmetic. Callers convert periods to times in a zone, because time zone tables differ between
 * machines.
 */
@NullMarked
package io.tidemark.period;

import org.jspecify.annotations.NullMarked;
