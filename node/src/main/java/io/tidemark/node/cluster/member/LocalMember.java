package io.tidemark.node.cluster.member;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.recovery.archive.ArchiveControl;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import io.tidemark.snapshot.LogicalBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** What a node's services need from the member that they run on. Thread-safe. */
public interface LocalMember extends ReplicatedLog, StateReader {

  /** Returns the latest log index that this node has applied. Never blocks. */
  long appliedIndex();

  /** Returns the random nonce, already on disk, with which this process registers. */
  String processNonce();

  /** Returns the root key that this node formed its cluster with, or null if there is none. */
  @Nullable RootKey rootKey();

  /** Durably forgets that key, so that no later start installs it again. */
  void forgetRootKey() throws IOException;

  /** Returns the way to the leader's counters. */
  OrderedCounters counters();

  /**
   * Lets this member reserve for those counters and record changes of leader while it leads, once
   * its process is registered.
   */
  void proposeAsLeaderWith(Proposer proposer, ObjLongConsumer<SkipCause> skips);

  /** Returns the interface for requests to other members. */
  Peers peers();

  /** Returns the interface for membership changes. */
  MembershipChanger roster();

  /** Returns the interface to the archive's writer. */
  ArchiveControl archive();

  /** See {@link ReplicaStateMachine#openBackup}. */
  LogicalBackup openBackup(Path work) throws IOException;

  /** Returns whether an issuer has seen an unknown key of this token issuer since the last call. */
  boolean takeStale(TokenIssuerName tokenIssuer);
}
