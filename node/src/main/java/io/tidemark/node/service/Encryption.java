package io.tidemark.node.service;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.peer.KeyReport;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows and changes encryption at rest. Every method needs a quorum and blocks, so call it from a
 * virtual thread. A change returns once it is committed; the members then replace their files.
 */
public interface Encryption {

  /** Returns the cluster's key, and how far each member's files use it. */
  Result<Status> status(RequestContext context);

  /** Encrypts the cluster under this node's primary master key, unless it is encrypted already. */
  Result<Status> enable(RequestContext context);

  /**
   * Replaces the master key with the members' primary one, or the data key with a random one.
   *
   * @param replaces if given, the request fails unless this is the id of the current key of that
   *     kind, so that a retry can't rotate twice
   */
  Result<Status> rotate(RequestContext context, KeyKind kind, @Nullable String replaces);

  /** The two keys of a cluster. */
  enum KeyKind {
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
  record MemberKeys(NodeName name, @Nullable KeyReport report) {}

  /**
   * The state of the cluster.
   *
   * @param key the committed key; null if the cluster is not encrypted
   * @param members voters, listeners, and a node that is being added
   */
  record Status(@Nullable WrappedKey key, List<MemberKeys> members) {

    public Status {
      members = List.copyOf(members);
    }

    /** Returns what a member has yet to do for the committed key; empty if nothing. */
    public String pending(KeyReport report) {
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
      return key == null || reports().anyMatch(KeyReport::clearData);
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
     * Returns the ids of the master keys that members have but no member's files need. A primary
     * key is never among them, because it is the target of the next rotation.
     */
    public List<String> destroyableMasterKeys() {
      if (!isComplete()) {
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

    private Stream<KeyReport> reports() {
      return members.stream().flatMap(member -> Stream.ofNullable(member.report()));
    }
  }
}
