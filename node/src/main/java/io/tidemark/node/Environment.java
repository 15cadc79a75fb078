package io.tidemark.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.core.fault.FaultHandler;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * What a node gets from its process.
 *
 * @param registry receives the node's metrics
 * @param faults halts the process
 * @param nanos elapsed time, including time that the machine was suspended
 */
record Environment(
    MeterRegistry registry, FaultHandler faults, InstantSource wall, LongSupplier nanos) {}
