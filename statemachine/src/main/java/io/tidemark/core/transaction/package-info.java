/** Transactions, which assign numbers from several sequences atomically. */
@NullMarked
package io.tidemark.core.transaction;

import org.jspecify.annotations.NullMarked;
