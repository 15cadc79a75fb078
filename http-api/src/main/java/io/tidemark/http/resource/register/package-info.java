/**
 * The routes for documents, refs, gaps, periods and series, and for importing and comparing files.
 */
@NullMarked
package io.tidemark.http.resource.register;

import org.jspecify.annotations.NullMarked;
