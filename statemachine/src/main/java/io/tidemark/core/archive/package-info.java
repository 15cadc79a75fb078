/** Whether and how the cluster archives its log, and which segments belong to its history. */
@NullMarked
package io.tidemark.core.archive;

import org.jspecify.annotations.NullMarked;
