package io.tidemark.simulation;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/** Injects faults at random times until the cluster is healed. */
final class Faults {

  private static final long HOUR_MILLIS = 3_600_000;

  private final World world;
  private final Chance chance;
  private boolean over;

  Faults(World world) {
    this.world = world;
    this.chance = world.chance;
  }

  void begin() {
    strikeLater();
    if (world.scenario.hurried()) {
      hurry();
    }
    if (world.scenario.hasBadTimeServer()) {
      world.scheduler.after(world.scenario.durationMillis() / 2, this::jumpTogether);
    }
  }

  /** All machines but at most one follow a bad time server. */
  private void jumpTogether() {
    if (world.members.stream().anyMatch(Faults::limitsTimeSteps)) {
      boolean years = world.scenario.durationMillis() % 16 == 0;
      world.coverage.saw(
          years ? Happening.MOST_CLOCKS_JUMPED_YEARS : Happening.MOST_CLOCKS_JUMPED_HOURS);
      long millis = (years ? 11 * 365 * 24 : 2) * HOUR_MILLIS;
      world.machines.stream().skip(chance.between(0, 1)).forEach(machine -> jump(machine, millis));
    }
  }

  /** The first time of a new or restored cluster has no limit. */
  private static boolean limitsTimeSteps(Member member) {
    Replica replica = member.replica();
    return replica != null
        && replica.store().cluster().featureLevel() >= FeatureLevel.TIME_STEP_LIMIT
        && !TimeStepRecord.of(replica.store()).restored();
  }

  /** Leases last minutes of served time, and a run lasts seconds. */
  private void hurry() {
    if (!over) {
      long millis = chance.between(20_000L, 70_000L);
      world.trace.note("all clocks step ahead by %d ms", millis);
      world.machines.forEach(machine -> machine.clock().step(millis));
      world.scheduler.after(chance.between(1_000L, 4_000L), this::hurry);
    }
  }

  private void strikeLater() {
    world.scheduler.after(
        chance.between(200L, (long) world.scenario.faultGapMillisMax()), this::strike);
  }

  /** Ends every fault: all nodes are up and connected, and their clocks are correct. */
  void heal() {
    over = true;
    world.network.becomeReliable();
    for (Member member : world.machines) {
      member.clock().synchronise();
      member.becomeSlow(false);
      member.hang(false);
      member.heal();
    }
  }

  private void strike() {
    if (over) {
      return;
    }
    Member member = chance.oneOf(world.machines);
    switch (chance.between(0, 17)) {
      case 0, 1 -> crash(member);
      case 2 -> powerCut();
      case 3 -> drain(member);
      case 4, 5 -> pause(member);
      case 6 -> sleep(member);
      case 7, 8 -> partition();
      case 9 -> jumpAhead(member);
      case 10 -> stepBack(member);
      case 11 -> drift(member);
      case 12 -> world.raft.changeLeader();
      case 13 -> member.startTwin();
      case 14 -> loseMarkRow(member);
      case 15, 16 -> hang(member);
      default -> becomeSlow(member);
    }
    strikeLater();
  }

  private void crash(Member member) {
    if (member.isUp()) {
      world.coverage.saw(Happening.CRASH);
      member.crashAndRestart();
    }
  }

  private void powerCut() {
    world.coverage.saw(Happening.POWER_CUT);
    world.trace.note("power cut");
    world.members.forEach(Member::crashAndRestart);
  }

  private void drain(Member member) {
    for (IssuingProcess process : member.processes()) {
      if (process.serves()) {
        world.coverage.saw(Happening.DRAIN);
        world.trace.note("%s drains", process);
        process.drain();
        return;
      }
    }
  }

  private void pause(Member member) {
    world.coverage.saw(Happening.PAUSE);
    member.pause(chance.between(50L, chance.percent(70) ? 3_000L : 40_000L));
  }

  private void sleep(Member member) {
    world.coverage.saw(Happening.VIRTUAL_MACHINE_SLEPT);
    world.trace.note("%s sleeps", member.name());
    member.sleep(chance.between(500L, 40_000L));
  }

  private void partition() {
    world.coverage.saw(Happening.PARTITION);
    List<String> away = new ArrayList<>();
    for (Member member : world.machines) {
      int side = chance.between(0, 1);
      world.network.partition(member, side);
      if (side == 1) {
        away.add(member.name().value());
      }
    }
    world.trace.note("partition: %s isolated", away);
    world.scheduler.after(chance.between(300L, 12_000L), world.network::join);
  }

  private void jumpAhead(Member member) {
    world.coverage.saw(Happening.CLOCK_JUMPED_AHEAD);
    jump(member, chance.percent(60) ? chance.between(1L, 20_000L) : 2 * HOUR_MILLIS);
  }

  private void stepBack(Member member) {
    world.coverage.saw(Happening.CLOCK_STEPPED_BACK);
    jump(member, -(chance.percent(60) ? chance.between(1L, 20_000L) : HOUR_MILLIS));
  }

  /** A clock is wrong for some time, and is then synchronised again. */
  private void jump(Member member, long millis) {
    world.trace.note("%s's clock jumps by %d ms", member.name(), millis);
    member.clock().jump(millis);
    world.scheduler.after(
        chance.between(500L, 30_000L),
        () -> {
          world.trace.note("%s's clock is synchronised", member.name());
          member.clock().synchronise();
        });
  }

  private void drift(Member member) {
    world.coverage.saw(Happening.CLOCK_DRIFTED);
    member.clock().drift(chance.between(-200_000L, 200_000L));
  }

  private void loseMarkRow(Member member) {
    Replica replica = member.replica();
    List<LineKey> lines = replica == null ? List.of() : replica.store().linesThatShowALoss();
    if (replica != null && !lines.isEmpty()) {
      LineKey lost = chance.oneOf(lines);
      world.coverage.saw(Happening.MARK_ROW_LOST);
      world.trace.note("%s loses the row of %s", member.name(), lost);
      replica.lose(lost);
    }
  }

  /** Models hanging appends, or a large snapshot being loaded. */
  private void hang(Member member) {
    world.coverage.saw(Happening.LOG_HUNG);
    world.trace.note("%s receives no log entries", member.name());
    member.hang(true);
    world.scheduler.after(chance.between(500L, 40_000L), () -> member.hang(false));
  }

  private void becomeSlow(Member member) {
    world.coverage.saw(Happening.SLOW_REPLICA);
    member.becomeSlow(true);
    world.scheduler.after(chance.between(500L, 10_000L), () -> member.becomeSlow(false));
  }
}
