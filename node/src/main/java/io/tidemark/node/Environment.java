package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.node.service.request.LoadControl;
import java.time.InstantSource;

/**
 * What a node gets from its process.
 *
 * @param registry receives the node's metrics
 * @param faults halts the process
 * @param ticker elapsed time, including time that the machine was suspended
 * @param load admits the work of clients
 */
record Environment(
    MeterRegistry registry,
    FaultHandler faults,
    InstantSource wall,
    Ticker ticker,
    LoadControl load) {}
