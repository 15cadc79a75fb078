package io.tidemark.replica.apply;

import io.tidemark.core.command.Entry;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.LogPosition;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A log entry with commands, ready to be applied.
 *
 * @param sizeBytes its size in the log
 * @param stored the commands as the log stores them
 * @param key what they are encrypted with; null for none
 */
record DecodedEntry(
    LogPosition position,
    int sizeBytes,
    ByteString stored,
    @Nullable WrappedKey key,
    Entry entry) {}
