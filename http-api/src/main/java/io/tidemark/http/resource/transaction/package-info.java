/** The routes for transactions, compensations and their destinations. */
@NullMarked
package io.tidemark.http.resource.transaction;

import org.jspecify.annotations.NullMarked;
