package io.tidemark.node.config.identity;

import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The node and cluster that own a data directory.
 *
 * @param clusterId a random UUID in canonical form; also the Raft group id
 * @param node this node's name; also its Raft peer id
 * @param phase the progress of forming or joining
 * @param incarnation the highest incarnation number that this node has registered, or the cluster's
 *     highest when this node joined; 0 if none
 * @param processNonce the random nonce of the last process that may have registered an incarnation,
 *     recorded before the registration is proposed; empty if there was none
 * @param rootKey the root key that the founders agreed on, or that a restored node has yet to
 *     install; null if there is none or this node joined
 * @param admissionTerm the term in which a joining node was admitted; 0 if unknown, and in all
 *     other phases
 */
public record Identity(
    String clusterId,
    NodeName node,
    Phase phase,
    KnownMembers members,
    long incarnation,
    String processNonce,
    @Nullable RootKey rootKey,
    long admissionTerm) {

  /**
   * The last configuration that this node has recorded.
   *
   * @param peers the members and their addresses
   * @param listeners the non-voting members
   * @param index the log index of the configuration; -1 for the initial peer list
   */
  public record KnownMembers(
      SortedMap<NodeName, HostPort> peers, SortedSet<NodeName> listeners, long index) {

    public KnownMembers {
      peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
      listeners = Collections.unmodifiableSortedSet(new TreeSet<>(listeners));
    }
  }

  /** Returns the identity of a node that is about to form a cluster. */
  public static Identity prepared(
      String clusterId,
      NodeName node,
      SortedMap<NodeName, HostPort> peers,
      @Nullable RootKey rootKey) {
    KnownMembers founders = new KnownMembers(peers, new TreeSet<>(), -1);
    return new Identity(clusterId, node, Phase.PREPARED, founders, 0, "", rootKey, 0);
  }

  /**
   * Returns the identity of a node that the leader has admitted.
   *
   * @param members the cluster's members, without this node
   * @param listeners the non-voting members, including this node if it joins as one
   * @param membersIndex the log index of the configuration that does not contain this node
   */
  public static Identity joining(
      String clusterId,
      NodeName node,
      SortedMap<NodeName, HostPort> members,
      Set<NodeName> listeners,
      long membersIndex) {
    KnownMembers known = new KnownMembers(members, new TreeSet<>(listeners), membersIndex);
    return new Identity(clusterId, node, Phase.JOINING, known, 0, "", null, 0);
  }

  /** Returns the identity of a node that was restored from a backup. */
  public static Identity restored(
      String clusterId, NodeName node, SortedMap<NodeName, HostPort> peers) {
    KnownMembers founders = new KnownMembers(peers, new TreeSet<>(), -1);
    return new Identity(clusterId, node, Phase.RESTORED, founders, 0, "", null, 0);
  }

  /** Returns this identity as a full member. The node's Raft storage must exist. */
  public Identity formed() {
    return new Identity(
        clusterId, node, Phase.FORMED, members, incarnation, processNonce, rootKey, 0);
  }

  /** Returns this identity with a later configuration. */
  public Identity withMembers(
      SortedMap<NodeName, HostPort> nextPeers, Set<NodeName> nextListeners, long nextIndex) {
    KnownMembers next = new KnownMembers(nextPeers, new TreeSet<>(nextListeners), nextIndex);
    return new Identity(
        clusterId, node, phase, next, incarnation, processNonce, rootKey, admissionTerm);
  }

  /** Returns this identity with the nonce of a new process that is about to register. */
  public Identity withProcess(String nonce) {
    return new Identity(
        clusterId, node, phase, members, incarnation, nonce, rootKey, admissionTerm);
  }

  /** Returns this identity with the incarnation number that the process has registered. */
  public Identity withIncarnation(long number) {
    return new Identity(
        clusterId, node, phase, members, number, processNonce, rootKey, admissionTerm);
  }

  /** Returns this identity with another root key, or none. */
  public Identity withRootKey(@Nullable RootKey key) {
    return new Identity(
        clusterId, node, phase, members, incarnation, processNonce, key, admissionTerm);
  }

  /** Returns this joining node's identity with the term of its admission. */
  public Identity admittedIn(long term) {
    return new Identity(clusterId, node, phase, members, incarnation, processNonce, rootKey, term);
  }

  /** The progress of forming or joining a cluster. */
  public enum Phase {
    /** Raft has never run in this directory. */
    PREPARED,
    /**
     * The leader has admitted this node, which has not yet applied the configuration that adds it.
     * Raft may have run.
     */
    JOINING,
    /** Raft has never run in this directory, and the replica has the state of a backup. */
    RESTORED,
    /** A member: Raft may have run, and its storage must exist. */
    FORMED
  }
}
