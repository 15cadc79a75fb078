package io.tidemark.node.random;

import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The random choices of one script. Its names are few, so that the features collide. */
final class Dice {
  static final TenantId OTHER_TENANT = new TenantId("acme");

  /** Its keys directly follow those of {@link #OTHER_TENANT}. */
  static final TenantId THIRD_TENANT = new TenantId("acme2");

  static final List<String> SERIES = List.of("A", "A1");

  private final SplittableRandom random;
  private final List<NamespaceKey> namespaces = new ArrayList<>();
  private final List<Format> family;
  private NamespaceKey focus;
  private String lastTransaction = "t0";

  Dice(long seed) {
    random = new SplittableRandom(seed);
    TenantId tenant = percent(25) ? OTHER_TENANT : TenantId.DEFAULT;
    focus = new NamespaceKey(tenant, new NamespaceName("inv"));
    namespaces.add(focus);
    for (int more = below(3); more > 0; more--) {
      namespaces.add(
          new NamespaceKey(
              percent(75) ? tenant : pick(TenantId.DEFAULT, OTHER_TENANT),
              new NamespaceName(pick("inv", "orders", "orders", "default"))));
    }
    family = pick(Format.FAMILIES);
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean percent(int chance) {
    return below(100) < chance;
  }

  <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  @SafeVarargs
  final <T> T pick(T... choices) {
    return choices[below(choices.length)];
  }

  /** Returns the namespaces of this script. */
  List<NamespaceKey> namespaces() {
    return List.copyOf(namespaces);
  }

  /** Turns the following steps to one of the namespaces. */
  void refocus() {
    focus = pick(namespaces);
  }

  /** Turns the following steps to a namespace of their own, whose rule is not frozen yet. */
  void focusOnNew() {
    focus = new NamespaceKey(tenant(), new NamespaceName("new" + namespaces.size()));
    namespaces.add(focus);
  }

  /** Turns the following steps to the namespace of the same name in a tenant. */
  void focusOn(TenantId tenant) {
    focus = new NamespaceKey(tenant, focus.name());
  }

  NamespaceKey namespace() {
    return focus;
  }

  TenantId tenant() {
    return focus.tenant();
  }

  /** Returns a format, mostly of this script's family. */
  Format format() {
    return pick(percent(75) ? family : pick(Format.FAMILIES));
  }

  String ref() {
    return "r" + below(5);
  }

  /** Returns the id of a transaction to open. */
  String newTransaction() {
    lastTransaction = "t" + below(6);
    return lastTransaction;
  }

  /** Returns the id of a transaction, mostly the one that was opened last. */
  String transaction() {
    return percent(70) ? lastTransaction : "t" + below(6);
  }

  String series() {
    return pick(SERIES);
  }

  /** Returns how far a document's date is from now. */
  Duration dateOffset() {
    return Duration.ofHours(pick(0, 0, 0, 0, -1, 1, -24, 24, -24 * 35, 24 * 35, -24 * 370));
  }

  /** Returns a pattern for one namespace, one tenant or everything. */
  NamespacePattern pattern() {
    NamespaceKey key = namespace();
    return pick(
        NamespacePattern.of(key),
        NamespacePattern.parse("*", key.tenant()).orElseThrow(),
        NamespacePattern.ALL);
  }
}
