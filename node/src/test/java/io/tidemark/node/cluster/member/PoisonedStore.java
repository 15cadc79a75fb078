package io.tidemark.node.cluster.member;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.store.MemoryStore;
import java.util.function.Function;

/** A store with a bug: it fails on a certain namespace, on every replica and at every replay. */
final class PoisonedStore implements Store {

  static final NamespaceName POISON = new NamespaceName("poison");

  private final Store store = new MemoryStore();

  @Override
  public <R> R read(Function<? super View, R> query) {
    return store.read(query);
  }

  @Override
  public <R> R write(Function<? super Tables, R> change) {
    return store.write(tables -> {
      R result = change.apply(tables);
      if (tables.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, POISON))
          != null) {
        throw new IllegalStateException("a bug");
      }
      return result;
    });
  }

  @Override
  public void close() {
    store.close();
  }
}
