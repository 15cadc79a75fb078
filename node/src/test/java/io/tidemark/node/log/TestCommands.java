package io.tidemark.node.log;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;

/** Creates commands without their optional fields. */
public final class TestCommands {

  private TestCommands() {}

  /** Registers a process of this version without offering a secret. */
  public static IncarnationCommand.RegisterIncarnation registerIncarnation(String processNonce) {
    return new IncarnationCommand.RegisterIncarnation(processNonce, null, FeatureLevel.LATEST);
  }

  /** Creates the command without the {@code neverIssued} assertion. */
  public static NamespaceCommand.PutNamespace putNamespace(
      NamespaceName namespace, NamespaceRule rule, Precondition precondition) {
    return new NamespaceCommand.PutNamespace(namespace, rule, precondition, false, false);
  }

  /** Raises the only mark of a namespace that never resets. */
  public static LineCommand.RaiseHighWaterMark raiseHighWaterMark(
      NamespaceName namespace, PeriodLabel label, long to) {
    return new LineCommand.RaiseHighWaterMark(namespace, label, to, TimeWindow.EMPTY);
  }
}
