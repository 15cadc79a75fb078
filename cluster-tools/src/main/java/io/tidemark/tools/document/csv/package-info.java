/** Reads documents from CSV files as people and spreadsheets save them. */
@NullMarked
package io.tidemark.tools.document.csv;

import org.jspecify.annotations.NullMarked;
