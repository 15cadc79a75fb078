package io.tidemark.core;

import io.tidemark.core.line.ReservedCapacity;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.OpenDates;

/**
 * Lets the rules of namespaces read lines, documents and transactions without depending on them.
 */
record NamespaceContents(Transition transition) implements NamespaceRules.Contents {

  @Override
  public long leftUnder(NamespaceRecord stored, NamespaceRule next) {
    return ReservedCapacity.leftUnder(transition, stored, next);
  }

  @Override
  public boolean hasDocuments(NamespaceRecord stored) {
    return Register.hasRows(transition.view(), stored);
  }

  @Override
  public boolean hasOpenTransactions(NamespaceRecord stored, Closing closing) {
    return OpenDates.anyCovered(transition, stored.key(), closing);
  }
}
