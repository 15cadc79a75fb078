/** Where the archive's objects are kept: an S3 bucket or a shared directory. */
@NullMarked
package io.tidemark.node.archive.store;

import org.jspecify.annotations.NullMarked;
