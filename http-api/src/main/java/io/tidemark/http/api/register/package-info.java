/** Documents, gaps, periods, series and imports. */
@NullMarked
package io.tidemark.http.api.register;

import org.jspecify.annotations.NullMarked;
