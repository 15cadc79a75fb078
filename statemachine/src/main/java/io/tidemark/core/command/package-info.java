/** Log entries, the envelopes and commands in them, and the replies to them. */
@NullMarked
package io.tidemark.core.command;

import org.jspecify.annotations.NullMarked;
