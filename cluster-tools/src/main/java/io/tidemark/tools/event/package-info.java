/** {@code tidemark events}: lists, exports and verifies audit events. */
@NullMarked
package io.tidemark.tools.event;

import org.jspecify.annotations.NullMarked;
