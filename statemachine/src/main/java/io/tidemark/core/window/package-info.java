/** Time windows and snowflake worker numbers, which keep time-based IDs unique. */
@NullMarked
package io.tidemark.core.window;

import org.jspecify.annotations.NullMarked;
