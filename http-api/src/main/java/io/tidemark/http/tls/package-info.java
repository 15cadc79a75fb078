/** TLS for the HTTPS and Redis ports: their certificate, and the library that serves it. */
@NullMarked
package io.tidemark.http.tls;

import org.jspecify.annotations.NullMarked;
