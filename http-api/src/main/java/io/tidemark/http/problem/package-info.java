/** Error responses: their statuses, codes and details. */
@NullMarked
package io.tidemark.http.problem;

import org.jspecify.annotations.NullMarked;
