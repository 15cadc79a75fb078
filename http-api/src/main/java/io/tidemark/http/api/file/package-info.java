/** The reports on a file that was imported or reconciled. */
@NullMarked
package io.tidemark.http.api.file;

import org.jspecify.annotations.NullMarked;
