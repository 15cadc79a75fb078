/** Output formatting and confirmation prompts. */
@NullMarked
package io.tidemark.tools.output;

import org.jspecify.annotations.NullMarked;
