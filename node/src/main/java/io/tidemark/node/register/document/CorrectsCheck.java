package io.tidemark.node.register.document;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import java.util.function.Predicate;

/** Checks the document that a request corrects. The guards have checked the permission. Blocks. */
public record CorrectsCheck(ClusterState state, SequencePrinting printing) {

  /**
   * Returns the document's ID as it is printed, or refuses the request.
   *
   * @param isRetry whether the request is already recorded; the document may have expired since
   */
  public DocumentId resolve(TenantId tenant, DocumentId typed, Predicate<View> isRetry) {
    boolean known =
        IdLookup.findLocal(state, printing, tenant, typed.namespace(), typed.id()).isPresent();
    return known ? typed : resolveCurrent(tenant, typed, isRetry);
  }

  /** Like {@link #resolve}, but always with a linearizable read. */
  DocumentId resolveCurrent(TenantId tenant, DocumentId typed, Predicate<View> isRetry) {
    NamespaceName name = typed.namespace();
    String id =
        state.read(view -> {
          NamespaceRecord stored =
              view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
          if (stored != null && isRetry.test(view)) {
            return new IdLookup(view, stored, printing).printed(typed.id());
          }
          NamespaceRecord live = StoredNamespaces.require(view, tenant, name);
          return new IdLookup(view, live, printing).require(typed.id()).id();
        });
    return new DocumentId(name, id);
  }
}
