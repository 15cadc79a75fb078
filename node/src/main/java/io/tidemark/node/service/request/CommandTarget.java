package io.tidemark.node.service.request;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;

/** Names a namespace in an advised command. */
public final class CommandTarget {

  private CommandTarget() {}

  /**
   * Returns the name, and the option that selects its tenant. Without that option, a root key would
   * change the default tenant's namespace of the same name.
   */
  public static String of(NamespaceKey key) {
    return key.name() + (key.tenant().equals(TenantId.DEFAULT) ? "" : " --tenant " + key.tenant());
  }
}
