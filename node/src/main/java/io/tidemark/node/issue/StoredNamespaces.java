package io.tidemark.node.issue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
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
      throw new ProblemException(IssuingService.unknown(tenant, name));
    }
    return namespace;
  }
}
