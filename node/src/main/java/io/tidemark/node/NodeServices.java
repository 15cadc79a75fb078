package io.tidemark.node;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.operate.ClusterObservation;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Forwarding;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import org.jspecify.annotations.Nullable;

/** All services that a node offers to its protocols. */
public interface NodeServices extends IdIssuing, ClusterObservation {

  /** Returns the authenticator and authorizer, which is also available while the node starts. */
  Admission admission();

  /** Returns what admits the work of all ports, which is also available while the node starts. */
  LoadControl load();

  /** Returns this node's name. */
  NodeName self();

  /** Returns whether this node considers itself the leader. Only a hint; never blocks. */
  default boolean isLeader() {
    return false;
  }

  /**
   * Returns the services that are available only while the node is serving. Call it for every
   * request.
   *
   * @throws ProblemException while the node starts or stops; the problem says which, and what the
   *     node is waiting for
   */
  ServiceSet serving();

  /**
   * Like {@link #serving}, but also below the feature level that this version serves at. Only for
   * what an operator needs to get there: membership, leadership, upgrades, backups and the archive.
   */
  default ServiceSet operating() {
    return serving();
  }

  /**
   * Returns why this node serves no clients, because it is starting or stopping; null if it does.
   */
  default @Nullable Problem outOfService() {
    try {
      var _ = serving();
      return null;
    } catch (ProblemException e) {
      return e.problem();
    }
  }

  /**
   * Returns why a client should take its counters to another node: this one is {@linkplain
   * #outOfService out of service}, drained, stalled or cut off. Null if it is none of these. An
   * ordinary election doesn't count, because it affects all nodes. Never blocks.
   */
  default @Nullable Problem reasonToLeave() {
    return outOfService();
  }

  /** Returns where to send all requests other than plain ones for IDs; null on a member. */
  default @Nullable Forwarding forwarding() {
    return null;
  }

  /** Returns the key that forwarded requests must be signed with; null while none are accepted. */
  default @Nullable ForwardingKey forwardingKey() {
    return null;
  }
}
