package io.tidemark.node.service.request;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.state.View;
import java.util.Optional;

/**
 * Names principals by the descriptions of their keys.
 *
 * <p>Every caller sees its own name. A caller that may read, and so sees who issued a document,
 * also sees the names of its tenant's keys. It must know a key's id: listing keys needs {@code
 * audit}.
 */
public final class PrincipalNames {

  private PrincipalNames() {}

  /** Returns the description, possibly blank, of a principal's key, if the caller may see it. */
  public static Optional<String> of(View view, Caller caller, Principal principal) {
    return principal
        .key()
        .map(id -> view.table(ApiKeyRecord.TABLE).get(id))
        .filter(key ->
            principal.equals(caller.principal())
                || (key.tenant().equals(caller.tenant()) && caller.may(Permission.READ, null)))
        .map(key -> key.terms().description());
  }
}
