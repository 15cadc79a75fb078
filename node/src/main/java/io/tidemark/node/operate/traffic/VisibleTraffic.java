package io.tidemark.node.operate.traffic;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import io.tidemark.node.service.request.Caller;
import java.util.List;

/** The busiest namespaces and principals of several nodes, among those that a caller may see. */
public record VisibleTraffic(List<RecentTraffic> nodes, Caller caller) {
  private static final int SHARES_MAX = 20;

  /** Whoever monitors the cluster sees all namespaces. Others see those that they may read. */
  public List<Share> namespaces() {
    return RecentTraffic.busiest(
        nodes.stream()
            .flatMap(node -> node.namespaces().stream())
            .filter(share -> seesWholeTenant(share) || mayRead(share)),
        SHARES_MAX);
  }

  /**
   * Whoever monitors the cluster sees all principals, an auditor those of its tenant, and others
   * themselves. A token's subject can be a person, so to a monitor it counts under its issuer.
   */
  public List<Share> principals() {
    return RecentTraffic.busiest(
        nodes.stream()
            .flatMap(node -> node.principals().stream())
            .filter(share -> seesWholeTenant(share) || isCaller(share))
            .map(share ->
                seesSubject(share)
                    ? share
                    : share.named(new Principal(share.name()).withoutSubject().text())),
        SHARES_MAX);
  }

  private boolean seesWholeTenant(Share share) {
    return caller.monitorsAllTenants()
        || audits(share)
        || (isOwnTenant(share) && caller.grants().allow(Permission.MONITOR, null));
  }

  private boolean mayRead(Share share) {
    return isOwnTenant(share)
        && NamespaceName.isValid(share.name())
        && caller.may(Permission.READ, new NamespaceName(share.name()));
  }

  /** An operator finds subjects in the recent requests too. */
  private boolean seesSubject(Share share) {
    return caller.grants().allow(Permission.OPERATE, null)
        || isCaller(share)
        || (isOwnTenant(share) && caller.grants().allow(Permission.AUDIT, null));
  }

  private boolean audits(Share share) {
    return isOwnTenant(share) && caller.may(Permission.AUDIT, null);
  }

  private boolean isCaller(Share share) {
    return isOwnTenant(share) && share.name().equals(caller.principal().text());
  }

  private boolean isOwnTenant(Share share) {
    return share.tenant().equals(caller.tenant().value());
  }
}
