package io.tidemark.core.command;

import io.tidemark.core.value.IncarnationNumber;

/**
 * The reply to one command. The proposer checks the echoed fields before it trusts the outcome.
 *
 * @param incarnation echoed from the envelope
 * @param nonce echoed from the envelope
 * @param replicatedTimeMillis replicated time after the command
 */
public record Reply(
    IncarnationNumber incarnation, long nonce, long replicatedTimeMillis, Outcome outcome) {}
