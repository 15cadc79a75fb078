package io.tidemark.node.encryption;

import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.InMemoryMember;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import java.util.Objects;

/** Creates the real encryption service with master keys, which an {@link InMemoryNode} lacks. */
public final class TestingEncryption {

  private TestingEncryption() {}

  /** Returns a service that proposes to the node's log. */
  public static EncryptionService service(InMemoryNode node, MasterKeys keys) {
    InMemoryMember member = node.member();
    Proposer proposer =
        new Proposer(
            member,
            node.self(),
            () -> InMemoryNode.START,
            NodeLimits.DEFAULT,
            fault -> fail(fault.toString()),
            1_000_000);
    proposer.register(
        member.read(view -> Objects.requireNonNull(view.cluster().current().get(node.self()))));
    LeaderTracker tracker = new LeaderTracker(member, NodeLimits.DEFAULT, System::nanoTime);
    return new EncryptionService(
        new ClientCommands(proposer, tracker),
        new ClusterState(member, member, tracker),
        member.peers,
        keys,
        _ -> 0);
  }
}
