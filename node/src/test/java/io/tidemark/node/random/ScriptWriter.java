package io.tidemark.node.random;

import io.tidemark.core.register.ImportRow;
import io.tidemark.core.value.TenantId;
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
          RuleSteps::delete,
          RuleSteps::undelete);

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
          _ -> AdminSteps.deleteTenant(Dice.OTHER_TENANT),
          AdminSteps::setLimits,
          AdminSteps::createKey,
          AdminSteps::changeKey,
          AdminSteps::changeKey,
          DelegationSteps::delegate,
          DelegationSteps::delegate,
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

  private static final List<Function<Dice, Step>> REPLAYABLE =
      List.of(IssueSteps::byRef, IssueSteps::byKey, TransactionSteps::open);

  private static final List<Function<Dice, Step>> LEASES =
      List.of(AdminSteps::acquireLease, AdminSteps::claimWorkerNumber);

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
                  this::interrupted,
                  this::spelled))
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
    if (dice.percent(20)) {
      reused();
    }
    boolean hasHistory =
        dice.namespaces().stream().anyMatch(key -> key.tenant().equals(Dice.OTHER_TENANT));
    if (dice.percent(hasHistory ? 80 : 10)) {
      leaving(Dice.OTHER_TENANT);
    }
    dice.refocus();
    mostlyNewSequence();
    steps.add(IssueSteps.onTheNextDay(dice));
    dice.focusOn(TenantId.DEFAULT);
    dice.focusOnNew();
    dice.<Runnable>pick(this::cancelledAgain, this::redated).run();
    steps.addAll(ScopeSteps.scene(dice));
    if (dice.percent(50)) {
      steps.addAll(SeriesSteps.in(dice.pick(TenantId.DEFAULT, Dice.OTHER_TENANT)).scene(dice));
    }
    return List.copyOf(steps);
  }

  /** A client cancels what was imported as cancelled, and then imports say that it is issued. */
  private void cancelledAgain() {
    String ref = dice.ref();
    // The earlier scenes have used the usual ids.
    String id = dice.pick("", "imported", "imported");
    steps.add(RuleSteps.putInvoices(dice, false));
    steps.add(MarkSteps.importOne(dice, 1, ref, id, ImportRow.State.CANCELLED));
    steps.add(
        id.isEmpty() || dice.percent(30)
            ? dice.pick(IssueSteps.cancel(dice, ref), IssueSteps.cancelById(dice))
            : TransactionSteps.cancel(dice, id));
    if (dice.percent(30)) {
      interruption();
    }
    for (long value = 2; value <= 3; value++) {
      steps.add(MarkSteps.importOne(dice, value, "", id, dice.pick(ImportRow.State.values())));
      steps.add(MarkSteps.overwrite(dice));
    }
  }

  /** Dates are overwritten while a transaction holds early numbers of a chronological sequence. */
  private void redated() {
    String id = "early";
    steps.add(RuleSteps.putInvoices(dice, true));
    steps.add(IssueSteps.byRef(dice));
    steps.add(TransactionSteps.openEarly(dice, id));
    add(List.of(IssueSteps::byRef, IssueSteps::byKey), dice.below(2));
    if (dice.percent(20)) {
      interruption();
    }
    add(List.of(MarkSteps::overwrite), 2);
    steps.add(
        dice.percent(75)
            ? TransactionSteps.commit(dice, id)
            : TransactionSteps.voidTransaction(dice, id));
    add(List.of(MarkSteps::overwrite, IssueSteps::byRef), 3);
  }

  /**
   * A tenant that mostly has no documents is deleted, and its successor sends the same requests.
   */
  private void reused() {
    TenantId tenant = Dice.THIRD_TENANT;
    dice.focusOn(tenant);
    Step requests =
        Step.of(
            RuleSteps.putOtherKind(dice),
            IssueSteps.byKey(dice),
            TransactionSteps.openWithoutItems(dice),
            AdminSteps.acquireLease(dice),
            dice.pick(dice.pick(List.of(LEASES, ISSUING, TRANSACTIONS, RULES))).apply(dice));
    steps.add(Step.of(TenantSteps.put(tenant), requests, TenantSteps.delete(tenant)));
    steps.add(dice.pick(NodeSteps.upgrade(), NodeSteps.backup(dice), NodeSteps.stepClock(dice)));
    // The second attempt comes after the leases have ended.
    steps.add(TenantSteps.put(tenant));
    steps.add(Step.of(NodeSteps.pass(Duration.ofSeconds(45)), TenantSteps.put(tenant)));
    search(tenant);
    steps.add(requests);
    interruption();
  }

  /** A tenant is suspended, deleted, perhaps brought back, and mostly purged. */
  private void leaving(TenantId tenant) {
    dice.focusOn(tenant);
    dice.focusOnNew();
    steps.add(
        Step.of(
            TenantSteps.put(tenant),
            RuleSteps.putSequence(dice),
            IssueSteps.byRef(dice),
            SeriesSteps.in(tenant).takeFromAll(),
            TransactionSteps.openWithoutItems(dice),
            dice.pick(LEASES).apply(dice)));
    if (dice.percent(60)) {
      suspended(tenant);
    }
    search(tenant);
    if (dice.percent(35)) {
      steps.add(TenantSteps.delete(tenant));
      interruption();
      steps.add(Step.of(TenantSteps.undelete(tenant), RuleSteps.putAgain(dice)));
      add(REPLAYABLE, 1);
    }
    if (dice.percent(85)) {
      purged(tenant);
    }
  }

  private void suspended(TenantId tenant) {
    Step request = dice.pick(REPLAYABLE).apply(dice);
    Step suspend = TenantSteps.setSuspended(tenant, true);
    steps.add(
        dice.percent(75)
            ? Step.of(request, suspend, request)
            : new Step.Overtaken(request, suspend));
    if (dice.percent(30)) {
      interruption();
    }
    List.of(ISSUING, TRANSACTIONS, MARKS, LEASES, dice.pick(SUBJECTS))
        .forEach(kinds -> add(kinds, 1));
    steps.add(SeriesSteps.in(tenant).takeFromAll());
    if (dice.percent(60)) {
      steps.add(
          Step.of(TenantSteps.setSuspended(tenant, false), dice.pick(REPLAYABLE).apply(dice)));
    }
  }

  /** The purge overtakes a request of its tenant, and advances while another tenant works. */
  private void purged(TenantId tenant) {
    Step begin = Step.of(TenantSteps.delete(tenant), TenantSteps.beginPurge(tenant));
    steps.add(
        new Step.Overtaken(
            dice.pick(REPLAYABLE).apply(dice),
            Step.of(begin, TenantSteps.continuePurge(dice, tenant, dice.pick(0, 0, 5, 20)))));
    dice.refocus();
    dice.focusOn(TenantId.DEFAULT);
    for (int rounds = 2 + dice.below(2); rounds > 0; rounds--) {
      interruption();
      steps.add(
          Step.of(
              begin,
              TenantSteps.continuePurge(dice, tenant, 1 + dice.below(20)),
              dice.pick(dice.pick(SUBJECTS)).apply(dice)));
    }
    steps.add(TenantSteps.continuePurge(dice, tenant, Purges.COMMANDS_MAX));
    steps.add(
        Step.of(
            TenantSteps.put(tenant),
            TenantSteps.undelete(tenant),
            client -> Purges.checkLater(client, tenant)));
  }

  private void search(TenantId tenant) {
    String ref = dice.ref();
    String transaction = dice.transaction();
    steps.add(
        client -> new Reads(client).checkSearches(tenant, ref, transaction, Client.REQUEST_ID));
  }

  private void interruption() {
    steps.add(
        dice.pick(
            NodeSteps.pass(dice),
            NodeSteps.pass(dice),
            Step.of(NodeSteps.restart(dice), NodeSteps.recordLeader()),
            NodeSteps.upgrade(),
            NodeSteps.backup(dice),
            NodeSteps.restore(dice),
            Step.of(ArchiveSteps.enable(), ArchiveSteps.restoreExactly())));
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
      steps.add(AdminSteps.deleteTenant(Dice.OTHER_TENANT));
      steps.add(AdminSteps.putTenant(dice));
    }
    add(RULES, dice.below(2));
    steps.add(dice.percent(50) ? RuleSteps.putAgain(dice) : RuleSteps.undelete(dice));
    add(ISSUING, 1);
  }

  /**
   * The spellings of a Redis key race for its name, and count on through deletions and restores.
   */
  private void spelled() {
    RedisKeySteps key = new RedisKeySteps(dice);
    List<Function<Dice, Step>> kinds =
        List.of(
            key::increment,
            key::increment,
            key::increment,
            key::delete,
            key::undelete,
            _ -> key.putFolded());
    if (dice.percent(30)) {
      steps.add(NodeSteps.backup(dice));
    }
    for (int rounds = 2; rounds > 0; rounds--) {
      for (int count = 1 + dice.below(3); count > 0; count--) {
        Step step = dice.pick(kinds).apply(dice);
        steps.add(dice.percent(40) ? new Step.Overtaken(step, dice.pick(kinds).apply(dice)) : step);
      }
      steps.add(key.incrementAll());
      interruption();
      if (dice.percent(40)) {
        steps.add(Step.of(NodeSteps.upgrade(), RedisKeySteps.allowSecondSpellings()));
      }
    }
    steps.add(key.incrementAll());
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
    List<Step> retried = List.of(IssueSteps.byRef(dice), IssueSteps.byRef(dice));
    steps.addAll(retried);
    steps.add(NodeSteps.restore(dice));
    if (dice.percent(70)) {
      steps.add(RuleSteps.putLostRule(dice));
    }
    add(List.of(MarkSteps::importKnown), dice.below(3));
    add(dice.pick(SUBJECTS), dice.below(3));
    steps.addAll(retried);
    if (dice.percent(70)) {
      steps.add(MarkSteps.resume(dice));
    }
    if (dice.percent(70)) {
      steps.add(MarkSteps.resumeMatching(dice));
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
