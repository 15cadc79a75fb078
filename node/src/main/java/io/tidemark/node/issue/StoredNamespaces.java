package io.tidemark.node.issue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import org.jspecify.annotations.Nullable;

/** Looks up the namespaces that are stored and not deleted. */
public final class StoredNamespaces {
  private StoredNamespaces() {}

  public static @Nullable NamespaceRecord find(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  /** Returns the namespace, or refuses the request. */
  public static NamespaceRecord require(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord namespace = find(view, tenant, name);
    if (namespace == null) {
      throw new ProblemException(missing(view, tenant, name));
    }
    return namespace;
  }

  /** Returns the problem of a request for a namespace that {@link #find} doesn't return. */
  public static Problem missing(View view, TenantId tenant, NamespaceName name) {
    return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name)) == null
        ? IssuingService.unknown(tenant, name)
        : Problem.refused(
            Problem.Code.NAMESPACE_NOT_FOUND,
            "namespace %1$s does not exist in tenant %2$s, because it was deleted; bring it back with POST /v1/namespaces/%1$s/undelete"
                .formatted(name, tenant));
  }
}
