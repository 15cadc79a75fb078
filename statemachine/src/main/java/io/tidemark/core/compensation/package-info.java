/** Webhook calls that undo the steps of a transaction, and their allowed destinations. */
@NullMarked
package io.tidemark.core.compensation;

import org.jspecify.annotations.NullMarked;
