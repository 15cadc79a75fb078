/** Transactions, their compensations, and the destinations that compensations may call. */
@NullMarked
package io.tidemark.http.api.transaction;

import org.jspecify.annotations.NullMarked;
