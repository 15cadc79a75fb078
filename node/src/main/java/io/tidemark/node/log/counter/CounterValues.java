package io.tidemark.node.log.counter;

import io.tidemark.core.value.IdRange;

/**
 * The leader's response to a {@link CounterRequest}.
 *
 * @param replicatedMillis replicated time when the leader served it
 * @param mayFollowRaise false if the leader knows that no raise has led to the next value
 */
public record CounterValues(IdRange range, long replicatedMillis, boolean mayFollowRaise) {}
