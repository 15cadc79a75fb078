package io.tidemark.core;

import io.tidemark.core.namespace.NamespaceRule;

/** Derives namespace rules from others. */
public final class TestRules {

  private TestRules() {}

  public static NamespaceRule withRetention(NamespaceRule rule, long millis) {
    return new NamespaceRule(
        rule.kind(), rule.sequence(), rule.description(), rule.labels(), rule.form(), millis);
  }
}
