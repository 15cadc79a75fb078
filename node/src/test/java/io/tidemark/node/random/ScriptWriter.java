package io.tidemark.node.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses the steps of a script. A script has several scenes. Each draws from a few kinds of steps
 * only, so that long runs without the others occur, and most open a dangerous window first.
 */
final class ScriptWriter {
  private static final List<Function<Dice, Step>> RULES =
      List.of(
          RuleSteps::putSequence,
          RuleSteps::changeFormat,
          RuleSteps::changeFormat,
          RuleSteps::changeFormat,
          RuleSteps::changeField,
          RuleSteps::changeField,
          RuleSteps::changeField,
          RuleSteps::putOtherKind,
          RuleSteps::changeRetention,
          RuleSteps::putAgain,
          RuleSteps::delete);

  /** Changes that only a rule that is not frozen accepts. */
  private static final List<Function<Dice, Step>> REWRITES =
      List.of(
          RuleSteps::changePeriods,
          RuleSteps::changePeriods,
          RuleSteps::putOtherKind,
          dice -> RuleSteps.changeStart(dice, 1),
          RuleSteps::changeField);

  private static final List<Function<Dice, Step>> ISSUING =
      List.of(
          IssueSteps::plain,
          IssueSteps::plain,
          IssueSteps::burst,
          IssueSteps::byRef,
          IssueSteps::byRef,
          IssueSteps::byRef,
          IssueSteps::byKey,
          IssueSteps::byKey,
          IssueSteps::cancel,
          IssueSteps::cancelById,
          IssueSteps::erase);

  private static final List<Function<Dice, Step>> TRANSACTIONS =
      List.of(
          TransactionSteps::open,
          TransactionSteps::open,
          TransactionSteps::open,
          TransactionSteps::commit,
          TransactionSteps::commit,
          TransactionSteps::commit,
          TransactionSteps::voidTransaction,
          TransactionSteps::cancel);

  private static final List<Function<Dice, Step>> MARKS =
      List.of(
          MarkSteps::raise,
          MarkSteps::continueAfter,
          MarkSteps::importNew,
          MarkSteps::importNew,
          MarkSteps::importKnown,
          MarkSteps::update,
          MarkSteps::explain);

  private static final List<Function<Dice, Step>> COMPENSATIONS =
      List.of(
          TransactionSteps::putDestination,
          TransactionSteps::rotateOrDeleteDestination,
          TransactionSteps::registerCompensation,
          TransactionSteps::callCompensation,
          TransactionSteps::callCompensation,
          TransactionSteps::retryOrDismissCompensation,
          TransactionSteps::retryOrDismissCompensation);

  private static final List<Function<Dice, Step>> ADMINISTRATION =
      List.of(
          AdminSteps::putTenant,
          _ -> AdminSteps.deleteTenant(),
          AdminSteps::setLimits,
          AdminSteps::createKey,
          AdminSteps::changeKey,
          AdminSteps::changeKey,
          AdminSteps::setAccessMode,
          _ -> AdminSteps.resetRootKey(),
          AdminSteps::erasePerson,
          AdminSteps::acquireLease,
          AdminSteps::claimWorkerNumber,
          NodeSteps::bookkeeping,
          NodeSteps::bookkeeping,
          NodeSteps::changeEncryptionKey,
          NodeSteps::trustTokenIssuer,
          NodeSteps::visitOfIssuerNode);

  private static final List<Function<Dice, Step>> TIME =
      List.of(NodeSteps::pass, NodeSteps::pass, NodeSteps::pass, NodeSteps::stepClock);

  /** The kinds of steps that can run while another request is under way. */
  private static final List<List<Function<Dice, Step>>> SUBJECTS =
      List.of(
          RULES,
          RULES,
          ISSUING,
          ISSUING,
          TRANSACTIONS,
          TRANSACTIONS,
          MARKS,
          MARKS,
          TIME,
          ADMINISTRATION);

  private final Dice dice;
  private final List<Step> steps = new ArrayList<>();

  ScriptWriter(Dice dice) {
    this.dice = dice;
  }

  List<Step> write() {
    if (dice.percent(10)) {
      steps.add(NodeSteps.backup(dice));
    }
    for (int i = dice.namespaces().size(); i > 0; i--) {
      steps.add(dice.percent(80) ? RuleSteps.putSequence(dice) : RuleSteps.putOtherKind(dice));
      dice.refocus();
    }
    for (int scenes = 2 + dice.below(7); scenes > 0; scenes--) {
      dice.refocus();
      dice.pick(
              List.<Runnable>of(
                  this::mixed,
                  this::mixed,
                  this::mixed,
                  this::reservedCapacity,
                  this::unused,
                  this::unused,
                  this::deleted,
                  this::committed,
                  this::amended,
                  this::busy,
                  this::compensated,
                  this::restored,
                  this::interrupted))
          .run();
    }
    add(ISSUING, 3);
    if (dice.percent(30)) {
      archived();
    }
    if (dice.percent(30)) {
      steps.add(
          NodeSteps.duringClockJump(
              dice, dice.pick(dice.pick(List.of(ISSUING, TRANSACTIONS, MARKS))).apply(dice)));
      add(ISSUING, 2);
    }
    if (dice.percent(30)) {
      deliveredTwice();
    }
    if (dice.percent(30)) {
      mostlyNewSequence();
      add(ISSUING, 2);
      steps.add(
          TransactionSteps.commitLate(
              dice, dice.pick(dice.pick(List.of(ISSUING, RULES, MARKS))).apply(dice)));
    }
    if (dice.percent(35)) {
      closed();
    }
    return List.copyOf(steps);
  }

  /** Requests of all kinds meet closed books. */
  private void closed() {
    amended();
    steps.add(NodeSteps.pass(Duration.ofDays(1)));
    Step close = ClosingSteps.close(dice);
    Step put = ClosingSteps.putWithoutClosing(dice);
    steps.add(dice.percent(30) ? new Step.Overtaken(put, close) : close);
    steps.add(ClosingSteps.checked(dice, put));
    for (int i = 0; i < 8; i++) {
      steps.add(
          ClosingSteps.checked(
              dice, dice.pick(dice.pick(List.of(ISSUING, TRANSACTIONS, MARKS))).apply(dice)));
    }
    if (dice.percent(30)) {
      restored();
    }
    steps.add(ClosingSteps.reopen(dice));
    add(ISSUING, 1);
  }

  /** Requests of two or three subjects, some of which overtake each other. */
  private void mixed() {
    List<Function<Dice, Step>> kinds = new ArrayList<>();
    for (int subjects = 2 + dice.below(2); subjects > 0; subjects--) {
      kinds.addAll(dice.pick(SUBJECTS));
    }
    for (int count = 3 + dice.below(10); count > 0; count--) {
      Step step = dice.pick(kinds).apply(dice);
      steps.add(
          dice.percent(12)
              ? new Step.Overtaken(step, dice.pick(dice.pick(SUBJECTS)).apply(dice))
              : step);
      if (dice.percent(10)) {
        dice.refocus();
      }
    }
  }

  /** The rule changes while only capacity is reserved, and again when it no longer is. */
  private void reservedCapacity() {
    mostlyNewSequence();
    String id = dice.newTransaction();
    steps.add(TransactionSteps.reserveCapacity(dice, id));
    steps.add(RuleSteps.changeFormat(dice));
    add(dice.pick(List.of(RULES, MARKS)), dice.below(2));
    steps.add(
        dice.pick(
            TransactionSteps.voidTransaction(dice, id),
            TransactionSteps.voidTransaction(dice, id),
            TransactionSteps.commit(dice),
            NodeSteps.pass(dice)));
    add(REWRITES, 1);
    add(ISSUING, dice.below(3));
    add(RULES, 1 + dice.below(2));
  }

  /** The rule changes after a request that may have moved no mark. */
  private void unused() {
    mostlyNewSequence();
    if (dice.percent(60)) {
      steps.add(RuleSteps.changeStart(dice, 3));
    }
    steps.add(dice.percent(75) ? MarkSteps.continueAfter(dice) : dice.pick(MARKS).apply(dice));
    add(REWRITES, 1);
    add(RULES, dice.below(2));
    add(ISSUING, 2);
  }

  private void mostlyNewSequence() {
    if (dice.percent(75)) {
      dice.focusOnNew();
      steps.add(RuleSteps.putSequence(dice));
    }
  }

  /** Requests reach a deleted namespace, which then returns, perhaps in a new tenant. */
  private void deleted() {
    steps.add(RuleSteps.delete(dice));
    add(dice.pick(SUBJECTS), dice.below(3));
    if (dice.percent(40)) {
      steps.add(AdminSteps.deleteTenant());
      steps.add(AdminSteps.putTenant(dice));
    }
    add(RULES, dice.below(2));
    steps.add(RuleSteps.putAgain(dice));
  }

  /** Other requests come between the steps of a transaction. */
  private void committed() {
    steps.add(TransactionSteps.open(dice));
    add(dice.pick(SUBJECTS), dice.below(3));
    steps.add(TransactionSteps.commit(dice));
    add(dice.pick(SUBJECTS), dice.below(3));
    steps.add(TransactionSteps.cancel(dice));
  }

  /** Two workers open one order, and one of them fails. */
  private void deliveredTwice() {
    String id = dice.newTransaction();
    Step open = TransactionSteps.open(dice, id, 35);
    Step fail = TransactionSteps.voidUnlessShared(dice, id);
    Step commit = TransactionSteps.commit(dice, id);
    steps.add(open);
    steps.add(dice.percent(25) ? new Step.Overtaken(open, fail) : open);
    add(dice.pick(SUBJECTS), dice.below(3));
    steps.add(fail);
    steps.add(commit);
  }

  /** Documents of all origins are completed, corrected and cancelled. */
  private void amended() {
    add(List.of(MarkSteps::importNew, IssueSteps::byKey, IssueSteps::byRef), 3);
    steps.add(TransactionSteps.open(dice));
    steps.add(TransactionSteps.commit(dice));
    add(
        List.of(MarkSteps::update, MarkSteps::update, MarkSteps::explain, IssueSteps::cancelById),
        5);
  }

  /** The node stops while it holds values or a worker number. */
  private void busy() {
    dice.focusOnNew();
    steps.add(dice.percent(30) ? RuleSteps.putRange(dice) : RuleSteps.putOtherKind(dice));
    steps.add(IssueSteps.burst(dice));
    add(ISSUING, 1);
    steps.add(NodeSteps.restart(dice));
    add(ISSUING, 1);
  }

  private void compensated() {
    String id = dice.newTransaction();
    steps.add(TransactionSteps.putDestination(dice));
    steps.add(TransactionSteps.reserveCapacity(dice, id));
    steps.add(TransactionSteps.registerCompensation(dice, id));
    steps.add(dice.percent(70) ? TransactionSteps.voidTransaction(dice, id) : NodeSteps.pass(dice));
    add(COMPENSATIONS, 1 + dice.below(5));
  }

  /** An exact restore loses nothing, whatever state the earlier scenes have left. */
  private void archived() {
    steps.add(ArchiveSteps.enable());
    add(TRANSACTIONS, dice.below(3));
    steps.add(ArchiveSteps.restoreExactly());
    mixed();
    steps.add(ArchiveSteps.setMode(dice));
    add(ISSUING, 2);
  }

  /** A restore loses some requests, and the operator makes up for it. */
  private void restored() {
    if (dice.percent(80)) {
      steps.add(NodeSteps.backup(dice));
    }
    mixed();
    steps.add(NodeSteps.restore(dice));
    if (dice.percent(70)) {
      steps.add(RuleSteps.putLostRule(dice));
    }
    add(List.of(MarkSteps::importKnown), dice.below(3));
    add(dice.pick(SUBJECTS), dice.below(3));
    if (dice.percent(85)) {
      steps.add(MarkSteps.resume(dice));
    }
    add(ISSUING, 2);
  }

  private void interrupted() {
    add(ISSUING, 1);
    steps.add(
        dice.percent(5)
            ? NodeSteps.serveForADay()
            : dice.pick(NodeSteps.restart(dice), NodeSteps.upgrade(), NodeSteps.pass(dice)));
    add(ADMINISTRATION, 2);
  }

  private void add(List<Function<Dice, Step>> kinds, int count) {
    for (int i = 0; i < count; i++) {
      steps.add(dice.pick(kinds).apply(dice));
    }
  }
}
