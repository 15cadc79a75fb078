package io.tidemark.node.encryption;

import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.service.Encryption;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the members' encryption states, and changes a key once all of them can follow. */
final class EncryptionService implements Encryption {

  private static final Logger LOG = LoggerFactory.getLogger(EncryptionService.class);

  private static final long REPORT_MILLIS_MAX = 2_000;

  /** Includes the time for a key command. */
  private static final long RELOAD_MILLIS_MAX = 15_000;

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final Peers peers;
  private final MasterKeys keys;
  private final LongUnaryOperator reserveBytes;

  /**
   * @param keys this node's keys, which its own report reloads
   * @param reserveBytes returns the disk reserve for the size of a disk
   */
  EncryptionService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      Peers peers,
      MasterKeys keys,
      LongUnaryOperator reserveBytes) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.peers = peers;
    this.keys = keys;
    this.reserveBytes = reserveBytes;
  }

  @Override
  public Result<Status> status(RequestContext context) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    return unconfirmed == null ? Result.of(survey(false)) : Result.failure(unconfirmed);
  }

  @Override
  public Result<Status> enable(RequestContext context) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    if (record() != null) {
      return Result.of(survey(false));
    }
    Result<Status> result = change(context, null, KeyKind.DATA);
    // A concurrent request has the same effect.
    return result instanceof Result.Failure<Status>(Problem problem)
            && problem.code() == Problem.Code.PRECONDITION_FAILED
        ? status(context)
        : result;
  }

  @Override
  public Result<Status> rotate(RequestContext context, KeyKind kind, @Nullable String replaces) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    EncryptionRecord before = record();
    if (before == null) {
      return refused(
          Problem.Code.ENCRYPTION_CONFLICT,
          "the cluster is not encrypted; run: tidemark encryption enable");
    }
    String currentId = kind.idIn(before.key());
    if (replaces != null && !replaces.equals(currentId)) {
      return refused(
          Problem.Code.PRECONDITION_FAILED,
          "the %s key is %s, not %s; if this is a retry, the rotation has happened"
              .formatted(kind.name().toLowerCase(Locale.ROOT), currentId, replaces));
    }
    Result<Status> result = change(context, before, kind);
    if (replaces == null
        && result instanceof Result.Failure<Status>(Problem problem)
        && problem.effect() == Problem.Effect.UNKNOWN) {
      return Result.failure(
          Problem.unknown(
              problem.code(),
              problem.detail() + "; the key may have been rotated, so check the status first",
              false));
    }
    return result;
  }

  /** Proposes a new key, if every member can follow. */
  private Result<Status> change(
      RequestContext context, @Nullable EncryptionRecord before, KeyKind kind) {
    int level = state.read(view -> view.cluster().featureLevel());
    if (level < FeatureLevel.REGISTRY) {
      return refused(
          Problem.Code.UNKNOWN_FEATURE,
          "encryption needs feature level %d, but the cluster is at %d; see: tidemark upgrade status"
              .formatted(FeatureLevel.REGISTRY, level));
    }
    KeyChangeCheck check = new KeyChangeCheck(survey(true));
    MasterKey master = masterFor(before, kind);
    if (master != null) {
      check.requireMasterKey(master.id());
      switch (kind) {
        case MASTER -> check.requirePrimary(master.id());
        case DATA -> check.requireRoom(reserveBytes);
      }
    }
    Problem refusal = check.refusal();
    if (refusal != null) {
      return Result.failure(refusal);
    }
    if (master == null) {
      return refused(
          Problem.Code.MEMBER_UNFIT, "this node lacks the master key, so add it to its keys");
    }
    if (before == null) {
      return propose(context, 0, DataKey.generate(master));
    }
    if (kind == KeyKind.DATA) {
      return propose(context, before.generation(), DataKey.generate(master));
    }
    if (master.id().equals(before.key().masterKeyId())) {
      return refused(
          Problem.Code.ENCRYPTION_CONFLICT,
          ("master key %s is current already; to replace it, put a new key first in every node's"
                  + " key file or command output, keep this one below it, and rotate again")
              .formatted(master.id()));
    }
    return propose(context, before.generation(), keys.unwrap(before.key()).wrappedBy(master));
  }

  /** A new data key stays under the current master key, even if another is the primary by now. */
  private @Nullable MasterKey masterFor(@Nullable EncryptionRecord before, KeyKind kind) {
    return before != null && kind == KeyKind.DATA
        ? keys.find(before.key().masterKeyId())
        : keys.all().stream().findFirst().orElse(null);
  }

  private Result<Status> propose(RequestContext context, long replacedGeneration, DataKey key) {
    WrappedKey wrapped = key.wrapped();
    LOG.info(
        "changing to data key {} under master key {}, as requested",
        wrapped.dataKeyId(),
        wrapped.masterKeyId());
    return commands.untilDecided(
        context,
        new EncryptionCommand.ChangeKey(replacedGeneration, wrapped),
        (outcome, _) ->
            outcome instanceof EncryptionOutcome.KeyChanged
                ? new Status(wrapped, members(false))
                : null);
  }

  /** Reads the key last, so that a change in the meantime can't make a former state look done. */
  private Status survey(boolean reload) {
    peers.reconnect().join();
    List<MemberKeys> members = members(reload);
    EncryptionRecord record = record();
    return new Status(record == null ? null : record.key(), members);
  }

  private List<MemberKeys> members(boolean reload) {
    return peers
        .keyReports(reload, reload ? RELOAD_MILLIS_MAX : REPORT_MILLIS_MAX)
        .join()
        .entrySet()
        .stream()
        .map(member -> new MemberKeys(member.getKey(), member.getValue().orElse(null)))
        .toList();
  }

  private @Nullable EncryptionRecord record() {
    return state.read(view -> Optional.ofNullable(EncryptionRecord.of(view))).orElse(null);
  }

  private static Result<Status> refused(Problem.Code code, String detail) {
    return Result.failure(Problem.refused(code, detail));
  }
}
