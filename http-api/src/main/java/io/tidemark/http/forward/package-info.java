/** How an issuer forwards the requests that it can't serve itself to a voter. */
@NullMarked
package io.tidemark.http.forward;

import org.jspecify.annotations.NullMarked;
