/** Encryption of backups. */
@NullMarked
package io.tidemark.snapshot.encrypted;

import org.jspecify.annotations.NullMarked;
