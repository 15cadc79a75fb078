/** The CSV files of documents and gaps, as the server and the CLI write them. */
@NullMarked
package io.tidemark.http.csv;

import org.jspecify.annotations.NullMarked;
