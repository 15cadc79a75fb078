/** Serves the static files of the web console and of the API reference. */
@NullMarked
package io.tidemark.http.console;

import org.jspecify.annotations.NullMarked;
