/** Reads documents from CSV files as people and spreadsheets save them. */
@NullMarked
package io.tidemark.http.file.document;

import org.jspecify.annotations.NullMarked;
