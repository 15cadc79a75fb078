package io.tidemark.node.service;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import org.jspecify.annotations.Nullable;

/** All services that a node offers to its protocols. */
public interface NodeServices extends IdIssuing, ClusterObservation {

  /** Returns the authenticator and authorizer, which is also available while the node starts. */
  Admission admission();

  /** Returns this node's name. */
  NodeName self();

  /**
   * Returns the services that are available only while the node is serving. Call it for every
   * request.
   *
   * @return a failure while the node starts or stops; the problem says which, and what the node is
   *     waiting for
   */
  Result<ServingNode> serving();

  /**
   * Returns why this node serves no clients, because it is starting or stopping; null if it does.
   */
  default @Nullable Problem outOfService() {
    return serving() instanceof Result.Failure<ServingNode>(Problem problem) ? problem : null;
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
