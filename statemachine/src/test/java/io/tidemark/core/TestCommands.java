package io.tidemark.core;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates commands without their optional fields. */
public final class TestCommands {

  private TestCommands() {}

  /** Registers a process of this version without offering a secret. */
  public static IncarnationCommand.RegisterIncarnation registerIncarnation(String processNonce) {
    return new IncarnationCommand.RegisterIncarnation(processNonce, null, FeatureLevel.LATEST);
  }

  /** Registers a process of this version. */
  public static IncarnationCommand.RegisterIncarnation registerIncarnation(
      String processNonce, @Nullable ClusterSecret offer) {
    return new IncarnationCommand.RegisterIncarnation(processNonce, offer, FeatureLevel.LATEST);
  }

  /** Creates the command without the {@code neverIssued} assertion. */
  public static NamespaceCommand.PutNamespace putNamespace(
      NamespaceName namespace, NamespaceRule rule, Precondition precondition) {
    return new NamespaceCommand.PutNamespace(namespace, rule, precondition, false, false);
  }

  /** Reserves from the only line of a namespace that never resets. */
  public static LineCommand.ReserveRange reserveRange(
      NamespaceName namespace,
      long generation,
      PeriodLabel label,
      long countMin,
      long countWanted) {
    return new LineCommand.ReserveRange(
        namespace,
        generation,
        label,
        countMin,
        countWanted,
        TimeWindow.EMPTY,
        false,
        DocumentDetails.NONE);
  }

  /** Reserves from the line of a period that has not ended. */
  public static LineCommand.ReserveRange reserveRange(
      NamespaceName namespace,
      long generation,
      PeriodLabel label,
      long countMin,
      long countWanted,
      TimeWindow period) {
    return new LineCommand.ReserveRange(
        namespace, generation, label, countMin, countWanted, period, false, DocumentDetails.NONE);
  }

  /** Reserves without a series or a date. */
  public static LineCommand.ReserveRange reserveRange(
      NamespaceName namespace,
      long generation,
      PeriodLabel label,
      long countMin,
      long countWanted,
      TimeWindow period,
      boolean late) {
    return new LineCommand.ReserveRange(
        namespace, generation, label, countMin, countWanted, period, late, DocumentDetails.NONE);
  }

  /** Reserves exactly this many values of a namespace that never resets. */
  public static LineCommand.ReserveRange increment(
      NamespaceName namespace, long generation, long count, LineCommand.Route route) {
    return new LineCommand.ReserveRange(
        namespace, generation, PeriodLabel.NONE, count, count, TimeWindow.EMPTY, route);
  }

  /** Creates a counter that starts at 1, and reserves its first values. */
  public static LineCommand.CreateCounter createCounter(NamespaceName namespace, long count) {
    NamespaceRule rule = NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    return new LineCommand.CreateCounter(
        putNamespace(namespace, rule, new Precondition.AbsentSince(0)), count);
  }

  /** Raises the only mark of a namespace that never resets. */
  public static LineCommand.RaiseHighWaterMark raiseHighWaterMark(
      NamespaceName namespace, PeriodLabel label, long to) {
    return new LineCommand.RaiseHighWaterMark(namespace, label, to, TimeWindow.EMPTY);
  }

  public static WindowCommand.ExtendWindow extendWindow(
      WindowOwner owner, long expectedEndMillis, long newEndMillis) {
    return new WindowCommand.ExtendWindow(owner, expectedEndMillis, newEndMillis, null);
  }

  public static WindowCommand.ClaimWorker claimWorker(
      WorkerClass workerClass, long windowEndMillis) {
    return new WindowCommand.ClaimWorker(workerClass, windowEndMillis, null);
  }

  public static WindowCommand.ReleaseWorker releaseWorker(WorkerKey worker, long usedUntilMillis) {
    return new WindowCommand.ReleaseWorker(worker, usedUntilMillis, null);
  }

  /** Without compensations. */
  public static TransactionCommand.Reserve openTransaction(
      String id, List<TransactionCommand.Wanted> wanted, String ref, long ttlMillis) {
    return new TransactionCommand.Reserve(id, wanted, ref, ttlMillis, List.of());
  }

  /**
   * Applies to the current attempt. If there is none yet, it blocks only the same caller's opening.
   */
  public static TransactionCommand.VoidTransaction voidTransaction(String id, String reason) {
    return new TransactionCommand.VoidTransaction(
        id, reason, TransactionAttempts.NONE, IssueScope.UNSTATED, false);
  }

  /** For a caller that may issue in every namespace. */
  public static TransactionCommand.Cancel cancelTransaction(String id, String reason) {
    return new TransactionCommand.Cancel(id, reason, IssueScope.UNSTATED);
  }

  /** Applies to the current attempt. */
  public static CompensationCommand.Register registerCompensation(
      String transaction, Compensation call) {
    return new CompensationCommand.Register(transaction, call, 0, List.of());
  }

  /** Without {@code Retry-After}. */
  public static CompensationCommand.EndCall endCall(
      String saga, int step, int attempt, int status, String detail) {
    return new CompensationCommand.EndCall(saga, step, attempt, status, detail, 0);
  }
}
