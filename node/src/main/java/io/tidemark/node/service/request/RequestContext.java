package io.tidemark.node.service.request;

import io.tidemark.core.value.TenantId;

/**
 * The caller and the id of a request. Every service call that depends on its caller takes one, and
 * every proposed command carries one.
 *
 * @param requestId supplied by the caller or generated, for logs and audit; empty for the node's
 *     own work, and for requests that are served from memory
 * @param dryRun whether its commands are only tried on this node's state
 * @param running its deadline, its client and its turn on the CPU
 * @param progress where a request for IDs waits
 */
public record RequestContext(
    Caller caller,
    String requestId,
    boolean dryRun,
    RunningRequest running,
    RequestProgress progress) {

  private static final RequestContext NODE = ofNode(TenantId.DEFAULT);

  public RequestContext(Caller caller, String requestId) {
    this(caller, requestId, false, RunningRequest.NONE, RequestProgress.NONE);
  }

  /** Creates a context for an unrestricted caller that has only a name. */
  public RequestContext(TenantId tenant, String principal, String requestId) {
    this(Caller.named(tenant, principal), requestId);
  }

  /** Returns the context for the node's own work. */
  public static RequestContext ofNode() {
    return NODE;
  }

  /** Returns the context for the node's own work on a tenant's namespaces. */
  public static RequestContext ofNode(TenantId tenant) {
    return new RequestContext(tenant, "", "");
  }

  /** Returns the tenant that the request acts in. */
  public TenantId tenant() {
    return caller.tenant();
  }

  /** Returns the caller's principal; empty for the node itself and for anonymous callers. */
  public String principal() {
    return caller.principal().text();
  }

  /** Returns a copy with a request id. */
  public RequestContext named(String id) {
    return new RequestContext(caller, id, dryRun, running, progress);
  }

  /** Returns a copy with another caller. */
  public RequestContext by(Caller other) {
    return new RequestContext(other, requestId, dryRun, running, progress);
  }

  /** Returns a copy whose commands are only tried. */
  public RequestContext asDryRun() {
    return new RequestContext(caller, requestId, true, running, progress);
  }

  /** Returns a copy for a request that may wait. */
  public RequestContext in(RunningRequest request) {
    return new RequestContext(caller, requestId, dryRun, request, progress);
  }

  /** Returns a copy whose waits are recorded. */
  public RequestContext reportingTo(RequestProgress other) {
    return new RequestContext(caller, requestId, dryRun, running, other);
  }
}
