package io.tidemark.http.resource;

import io.tidemark.access.Permission;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.TenantId;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
import io.tidemark.node.service.ServingNode;
import jakarta.inject.Singleton;
import java.util.Optional;

/** What the node does for the calls of resources. */
@Singleton
final class Services {

  private final NodeServices node;
  private final Answers answers;

  Services(NodeServices node, Answers answers) {
    this.node = node;
    this.answers = answers;
  }

  /** On whose behalf the exchange is made, if it is about what another tenant has. */
  RequestContext into(Exchange exchange, Optional<TenantId> tenant) throws RefusedException {
    RequestContext context = exchange.context();
    return tenant.isEmpty()
        ? context
        : new RequestContext(
            answers.granted(node.admission().into(context.caller(), tenant.get())),
            context.requestId());
  }

  /** Refuses the exchange if it is about a namespace that the caller may not do this with. */
  void require(Exchange exchange, Permission permission, NamespaceName namespace)
      throws RefusedException {
    Problem refusal = node.admission().refusal(exchange.context().caller(), permission, namespace);
    if (refusal != null) {
      throw Refusal.of(refusal).asException();
    }
  }

  /** The node's services; refuses the call while the node starts or stops. */
  ServingNode open() throws RefusedException {
    return answers.granted(node.serving());
  }
}
