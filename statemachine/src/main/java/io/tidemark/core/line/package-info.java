/** Number lines: high-water marks, reserved ranges, periods and gaps. */
@NullMarked
package io.tidemark.core.line;

import org.jspecify.annotations.NullMarked;
