package io.tidemark.node.operate.encryption;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.operate.encryption.EncryptionService.MemberKeys;
import io.tidemark.node.operate.encryption.EncryptionService.Status;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;

/**
 * Finds the members that could not follow a key change. One that lacks a master key would halt, and
 * so would one whose disk fills up.
 */
final class EncryptionKeyChangeCheck {

  private final Status status;
  private final List<String> obstacles = new ArrayList<>();
  private boolean unreachable;

  /** Requires that every member has responded, and could read its master keys. */
  EncryptionKeyChangeCheck(Status status) {
    this.status = status;
    for (MemberKeys member : status.members()) {
      EncryptionKeyReport report = member.report();
      if (report == null) {
        unreachable = true;
        obstacles.add(
            "%s did not report its keys in time, so start it, upgrade it or remove it"
                .formatted(member.name()));
      } else if (!report.reloadFailure().isEmpty()) {
        obstacles.add(
            "%s can't read its master keys: %s".formatted(member.name(), report.reloadFailure()));
      } else if (report.masterKeys().isEmpty()) {
        obstacles.add(
            "%s has no master key, so restart it with encryption_key_file or encryption_key_command"
                .formatted(member.name()));
      }
    }
  }

  /** Requires this master key, and all that are in use: a member may be sent another's files. */
  void requireMasterKey(String target) {
    TreeSet<String> needed = new TreeSet<>(status.masterKeysInUse());
    needed.add(target);
    forEachWithKeys((name, report) ->
        needed.stream()
            .filter(id -> !report.masterKeys().contains(id))
            .forEach(id ->
                obstacles.add(
                    "%s lacks master key %s, so add it to that node's keys".formatted(name, id))));
  }

  /** Requires one primary key. Otherwise, a retry on another node would rotate back. */
  void requirePrimary(String target) {
    forEachWithKeys((name, report) -> {
      if (report.masterKeys().indexOf(target) > 0) {
        obstacles.add(
            "%s lists master key %s before %s, so put the new key first on every node"
                .formatted(name, report.masterKeys().getFirst(), target));
      }
    });
  }

  /**
   * Requires room for a second store.
   *
   * @param reserveBytes returns the disk reserve for the size of a disk
   */
  void requireRoom(LongUnaryOperator reserveBytes) {
    forEachWithKeys((name, report) -> {
      long needed = report.rewriteBytes() + reserveBytes.applyAsLong(report.diskTotalBytes());
      if (report.diskTotalBytes() > 0 && report.diskUsableBytes() < needed) {
        obstacles.add(
            ("%s has %d MiB of free disk space but needs %d MiB for a copy of its store and"
                    + " the disk reserve, so free some")
                .formatted(name, report.diskUsableBytes() >> 20, Math.ceilDiv(needed, 1 << 20)));
      }
    });
  }

  /** Refuses the change if there are obstacles, and names them all. */
  void requireNoObstacles() {
    if (obstacles.isEmpty()) {
      return;
    }
    String detail = "nothing was changed: " + String.join("; ", obstacles);
    throw unreachable
        ? ProblemException.unavailable(Problem.Code.MEMBER_NOT_READY, detail)
        : ProblemException.refused(Problem.Code.MEMBER_UNFIT, detail);
  }

  private void forEachWithKeys(BiConsumer<NodeName, EncryptionKeyReport> check) {
    for (MemberKeys member : status.members()) {
      EncryptionKeyReport report = member.report();
      if (report != null && report.reloadFailure().isEmpty() && !report.masterKeys().isEmpty()) {
        check.accept(member.name(), report);
      }
    }
  }
}
