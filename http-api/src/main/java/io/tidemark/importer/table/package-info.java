/** Streams the rows of CSV files, text lists and workbooks, without knowing what they mean. */
@NullMarked
package io.tidemark.importer.table;

import org.jspecify.annotations.NullMarked;
