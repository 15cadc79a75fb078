package io.tidemark.node.tenant;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One page of what administrators have defined in all tenants. The first page has all tenants and
 * token issuers.
 *
 * @param nextPageToken the key of the next namespace to look at; empty on the last page
 */
public record DefinedObjects(
    List<TenantRecord> tenants,
    List<TokenIssuerRecord> tokenIssuers,
    List<NamespaceRecord> namespaces,
    Optional<String> nextPageToken) {

  private static final int NAMESPACES_MAX = 500;

  /** Millions of Redis keys can lie between two other namespaces. */
  private static final int SCANNED_MAX = 10_000;

  private static final NamespaceKey BUILT_IN =
      new NamespaceKey(TenantId.DEFAULT, NamespaceName.DEFAULT);

  static DefinedObjects read(View view, Optional<String> pageToken) {
    List<TenantRecord> tenants = new ArrayList<>();
    List<TokenIssuerRecord> issuers = new ArrayList<>();
    if (pageToken.isEmpty()) {
      new TenantQuery(TenantState.LIVE, "", null, Integer.MAX_VALUE)
          .run(view)
          .forEach(tenant -> tenants.add(tenant.record()));
      view.table(TokenIssuerRecord.TABLE).scanAll((_, issuer) -> issuers.add(issuer));
      // Earlier versions left those of a deleted tenant behind, and they can't be stored again.
      issuers.removeIf(issuer -> TenantRecord.of(view, issuer.tenant()) == null);
    }
    List<NamespaceRecord> namespaces = new ArrayList<>();
    List<String> next = new ArrayList<>();
    int[] scanned = new int[1];
    view.table(NamespaceRecord.TABLE)
        .scan(
            keyOf(pageToken.orElse("0/0")),
            (key, namespace) -> {
              if (namespaces.size() == NAMESPACES_MAX || ++scanned[0] > SCANNED_MAX) {
                next.add(key.tenant().value() + "/" + key.name().value());
              } else if (isDefined(namespace)) {
                namespaces.add(namespace);
              }
              return next.isEmpty();
            });
    return new DefinedObjects(tenants, issuers, namespaces, next.stream().findFirst());
  }

  private static boolean isDefined(NamespaceRecord namespace) {
    return !namespace.deleted()
        && !RedisKeyService.isKey(namespace)
        && !(namespace.key().equals(BUILT_IN)
            && namespace.rule().equals(NamespaceRule.of(Kind.UUID7)));
  }

  private static NamespaceKey keyOf(String pageToken) {
    List<String> names = List.of(pageToken.split("/", -1));
    if (names.size() != 2 || !names.stream().allMatch(NamespaceName::isValid)) {
      throw ProblemException.invalidPageToken(pageToken);
    }
    return new NamespaceKey(new TenantId(names.getFirst()), new NamespaceName(names.getLast()));
  }
}
