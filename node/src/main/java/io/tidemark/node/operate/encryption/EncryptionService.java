package io.tidemark.node.operate.encryption;

import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the members' encryption states, and changes a key once all of them can follow. A change
 * returns once it is committed; the members then replace their files.
 */
public final class EncryptionService {

  private static final Logger LOG = LoggerFactory.getLogger(EncryptionService.class);

  private static final long REPORT_MILLIS_MAX = 2_000;

  /** Includes the time for a key command. */
  private static final long RELOAD_MILLIS_MAX = 15_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final Peers peers;
  private final MasterKeys keys;
  private final LongUnaryOperator reserveBytes;
  private final Supplier<ArchiveService.Status> archive;

  /**
   * @param keys this node's keys, which its own report reloads
   * @param reserveBytes returns the disk reserve for the size of a disk
   */
  EncryptionService(
      ClientCommands commands,
      ClusterState state,
      Peers peers,
      MasterKeys keys,
      LongUnaryOperator reserveBytes,
      Supplier<ArchiveService.Status> archive) {
    this.commands = commands;
    this.state = state;
    this.peers = peers;
    this.keys = keys;
    this.reserveBytes = reserveBytes;
    this.archive = archive;
  }

  /** Returns the cluster's key, and how far each member's files use it. */
  public Status status() {
    state.catchUp();
    return survey(false);
  }

  /** Encrypts the cluster under this node's primary master key, unless it is encrypted already. */
  public Status enable(RequestContext context) {
    if (state.read(view -> EncryptionRecord.of(view) != null)) {
      return survey(false);
    }
    try {
      return change(context, null, KeyKind.DATA);
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.PRECONDITION_FAILED)) {
        throw e;
      }
      return status(); // A concurrent request had the same effect.
    }
  }

  /**
   * Replaces the master key with the members' primary one, or the data key with a random one.
   *
   * @param replaces if given, the request fails unless this is the id of the current key of that
   *     kind, so that a retry can't rotate twice
   */
  public Status rotate(RequestContext context, KeyKind kind, @Nullable String replaces) {
    state.catchUp();
    // Gated, because the refusals below tell a retry that its rotation has happened.
    EncryptionRecord before = record(state);
    if (before == null) {
      throw ProblemException.refused(
          Problem.Code.ENCRYPTION_CONFLICT,
          "the cluster is not encrypted; run: tidemark encryption enable");
    }
    String currentId = kind.idIn(before.key());
    if (replaces != null && !replaces.equals(currentId)) {
      throw ProblemException.refused(
          Problem.Code.PRECONDITION_FAILED,
          "the %s key is %s, not %s; if this is a retry, the rotation has happened"
              .formatted(kind.name().toLowerCase(Locale.ROOT), currentId, replaces));
    }
    try {
      return change(context, before, kind);
    } catch (ProblemException e) {
      if (replaces != null || !e.mayHaveTakenEffect()) {
        throw e;
      }
      throw ProblemException.unknown(
          e.problem().code(),
          e.problem().detail() + "; the key may have been rotated, so check the status first",
          false);
    }
  }

  /** Proposes a new key, if every member can follow. */
  private Status change(RequestContext context, @Nullable EncryptionRecord before, KeyKind kind) {
    EncryptionKeyChangeCheck check = new EncryptionKeyChangeCheck(survey(true));
    MasterKey master = masterFor(before, kind);
    if (master != null) {
      check.requireMasterKey(master.id());
      switch (kind) {
        case MASTER -> check.requirePrimary(master.id());
        case DATA -> check.requireRoom(reserveBytes);
      }
    }
    check.requireNoObstacles();
    if (master == null) {
      throw ProblemException.refused(
          Problem.Code.MEMBER_UNFIT, "this node lacks the master key, so add it to its keys");
    }
    if (before == null) {
      return propose(context, 0, DataKey.generate(master));
    }
    if (kind == KeyKind.DATA) {
      return propose(context, before.generation(), DataKey.generate(master));
    }
    if (master.id().equals(before.key().masterKeyId())) {
      throw ProblemException.refused(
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

  private Status propose(RequestContext context, long replacedGeneration, DataKey key) {
    WrappedKey wrapped = key.wrapped();
    LOG.info(
        "changing to data key {} under master key {}, as requested",
        wrapped.dataKeyId(),
        wrapped.masterKeyId());
    var command = new EncryptionCommand.ChangeKey(replacedGeneration, wrapped);
    commands.untilDecided(context, command, EncryptionOutcome.EncryptionKeyChanged.class);
    return new Status(wrapped, members(false), archive.get());
  }

  /** Reads the key last, so that a change in the meantime can't make a former state look done. */
  private Status survey(boolean reload) {
    peers.reconnect().join();
    List<MemberKeys> members = members(reload);
    EncryptionRecord record = record(state.ungated());
    return new Status(record == null ? null : record.key(), members, archive.get());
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

  private static @Nullable EncryptionRecord record(ClusterState state) {
    return state.readLocal(view -> Optional.ofNullable(EncryptionRecord.of(view))).orElse(null);
  }

  /** The two keys of a cluster. */
  public enum KeyKind {
    MASTER,
    DATA;

    /** Returns the id of the key of this kind. */
    public String idIn(WrappedKey key) {
      return this == MASTER ? key.masterKeyId() : key.dataKeyId();
    }
  }

  /**
   * One member's state.
   *
   * @param report null if it did not respond
   */
  public record MemberKeys(NodeName name, @Nullable EncryptionKeyReport report) {}

  /**
   * The state of the cluster.
   *
   * @param key the committed key; null if the cluster is not encrypted
   * @param members voters, listeners, and a node that is being added
   */
  public record Status(
      @Nullable WrappedKey key, List<MemberKeys> members, ArchiveService.Status archive) {

    public Status {
      members = List.copyOf(members);
    }

    /** Returns what a member has yet to do for the committed key; empty if nothing. */
    public String pending(EncryptionKeyReport report) {
      return Objects.equals(key, report.current()) ? report.pending() : "applying the key change";
    }

    /** Returns whether every member is known to have all its files under the committed key. */
    public boolean isComplete() {
      return key != null
          && members.stream()
              .allMatch(member -> member.report() != null && pending(member.report()).isEmpty());
    }

    /** Returns whether the cluster is not encrypted, or a member reports unencrypted files. */
    public boolean hasClearData() {
      return key == null || reports().anyMatch(EncryptionKeyReport::clearData);
    }

    /** Returns the ids of the committed master key and of those that reachable members need. */
    public List<String> masterKeysInUse() {
      return Stream.concat(
              Stream.ofNullable(key), reports().flatMap(report -> report.inUse().stream()))
          .map(WrappedKey::masterKeyId)
          .distinct()
          .sorted()
          .toList();
    }

    /**
     * Returns the ids of the master keys that members have but neither their files nor the archive
     * need. A primary key is never among them, because it is the target of the next rotation.
     */
    public List<String> destroyableMasterKeys() {
      if (!isComplete() || archiveMayNeedFormerKeys()) {
        return List.of();
      }
      List<String> kept =
          Stream.concat(
                  masterKeysInUse().stream(),
                  reports().flatMap(report -> report.masterKeys().stream().limit(1)))
              .toList();
      return reports()
          .flatMap(report -> report.masterKeys().stream())
          .filter(id -> !kept.contains(id))
          .distinct()
          .sorted()
          .toList();
    }

    /**
     * Only a writer that knows the key of every retained object can rule out former keys. A
     * disabled archive has no writer, but can still be restored.
     */
    private boolean archiveMayNeedFormerKeys() {
      if (!archive.everEnabled()) {
        return false;
      }
      ArchiveStatus writer = archive.writer();
      return key == null
          || writer == null
          || !archive.isRestorable()
          || writer.plaintext()
          || !Objects.equals(writer.masterKeysComplete(), true)
          || !writer.masterKeys().equals(List.of(key.masterKeyId()));
    }

    /** Returns the ids of the master keys that the archive's objects are known to need. */
    public List<String> archiveMasterKeys() {
      ArchiveStatus writer = archive.writer();
      return writer == null ? List.of() : writer.masterKeys();
    }

    private Stream<EncryptionKeyReport> reports() {
      return members.stream().flatMap(member -> Stream.ofNullable(member.report()));
    }
  }
}
