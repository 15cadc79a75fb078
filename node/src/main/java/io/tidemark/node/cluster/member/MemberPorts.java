package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.start.SelfReport;
import io.tidemark.replica.RaftEvents;
import io.tidemark.replica.apply.AppliedListener;
import io.tidemark.replica.live.StoreFactory;
import java.util.random.RandomGenerator;

/**
 * The dependencies of a Raft member.
 *
 * @param stores opens the live store
 * @param masterKeys the keys for encryption at rest
 * @param faults halts the node
 * @param listener is notified of applied entries
 * @param issuers creates the service for issuer nodes
 * @param events is notified of Raft events
 * @param self the status that the node reports to peers
 * @param drainControl drains and resumes the node
 * @param ticker elapsed time in nanoseconds
 * @param random generates ids that must be unpredictable and unique
 */
public record MemberPorts(
    StoreFactory stores,
    MasterKeys masterKeys,
    FaultHandler faults,
    AppliedListener listener,
    IssuerFeed.Factory issuers,
    RaftEvents events,
    SelfReport self,
    DrainControl drainControl,
    Ticker ticker,
    RandomGenerator random) {}
