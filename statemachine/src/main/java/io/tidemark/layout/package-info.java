/**
 * ID formats: bit layouts, text encodings, decoding, and the counter that makes time-based IDs
 * unique.
 *
 * <p>Everything here is a pure function of its arguments, except {@link
 * io.tidemark.layout.StampCounter}, whose state is one number. Nothing reads a clock, a random
 * source or the environment. {@code docs/reference/id-layouts.md} describes the formats, with bit
 * tables.
 */
@NullMarked
package io.tidemark.layout;

import org.jspecify.annotations.NullMarked;
