package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Parses the peer list and reports all of its errors. */
final class PeersCheck {
  static final int PEERS_MAX = 7;

  private final GivenSettings given;

  PeersCheck(GivenSettings given) {
    this.given = given;
  }

  /**
   * Returns the peers that could be parsed, which may be none.
   *
   * @param founders whether they are all members of a new cluster, whose number should be odd
   */
  SortedMap<NodeName, HostPort> result(boolean founders) {
    SortedMap<NodeName, HostPort> peers = new TreeMap<>();
    Map<HostPort, NodeName> byAddress = new HashMap<>();
    String text = given.parse(Settings.PEERS);
    if (text == null) {
      return peers;
    }
    boolean whole = true;
    for (String part : text.split(",", -1)) {
      whole &= addPeer(part.strip(), peers, byAddress);
    }
    if (peers.size() > PEERS_MAX) {
      given.error(
          Settings.PEERS,
          "%d members are more than %d; every reservation waits for a majority, so use 3 or 5"
              .formatted(peers.size(), PEERS_MAX));
    } else if (whole && peers.size() % 2 == 0 && founders) {
      given.warn(
          Settings.PEERS,
          "%d members survive no more failures than %d; use 3 or 5"
              .formatted(peers.size(), peers.size() - 1));
    }
    return peers;
  }

  /** Adds this node to the peers at its advertised address, unless it is among them. */
  void addSelf(@Nullable NodeName name, SortedMap<NodeName, HostPort> peers) {
    if (name == null || peers.isEmpty()) {
      return;
    }
    if (given.isSet(Settings.ADVERTISE)) {
      HostPort address = given.parse(Settings.ADVERTISE);
      if (address != null) {
        addAdvertised(name, address, peers);
      }
    } else if (!peers.containsKey(name)) {
      given.error(
          Settings.NAME,
          "'%s' is not among the peers %s (from %s); name one of them, or add %s=HOST:PORT to the peers"
              .formatted(name, peers.keySet(), given.origin(Settings.PEERS), name));
    }
  }

  private void addAdvertised(NodeName name, HostPort address, SortedMap<NodeName, HostPort> peers) {
    HostPort listed = peers.get(name);
    if (address.isWildcard()) {
      given.error(
          Settings.ADVERTISE,
          "%s can't be reached by the others; give the address by which they reach this node"
              .formatted(address));
    } else if (listed != null && !listed.equals(address)) {
      given.error(
          Settings.ADVERTISE,
          "is %s, but the peers have %s=%s; make them equal".formatted(address, name, listed));
    } else if (listed == null && peers.containsValue(address)) {
      given.error(
          Settings.ADVERTISE,
          "%s is the address of one of the peers; every node needs its own".formatted(address));
    }
    peers.putIfAbsent(name, address);
  }

  /** Returns whether the entry could be parsed. */
  private boolean addPeer(
      String part, SortedMap<NodeName, HostPort> peers, Map<HostPort, NodeName> byAddress) {
    int equals = part.indexOf('=');
    if (equals < 0) {
      given.error(
          Settings.PEERS,
          "'%s' is not NAME=HOST:PORT; for example %s"
              .formatted(part, ValueSuggestions.peer(part)));
      return false;
    }
    try {
      NodeName peer = new NodeName(part.substring(0, equals).strip());
      HostPort address = HostPort.parse(part.substring(equals + 1).strip());
      if (address.isWildcard()) {
        given.error(
            Settings.PEERS,
            "%s=%s can't be reached by the others; give the address by which they reach it"
                .formatted(peer, address));
      }
      if (peers.put(peer, address) != null) {
        given.error(
            Settings.PEERS, "'%s' is named twice; every peer needs its own name".formatted(peer));
      }
      NodeName other = byAddress.put(address, peer);
      if (other != null && !other.equals(peer)) {
        given.error(
            Settings.PEERS,
            "%s and %s have the same address %s; every peer needs its own"
                .formatted(other, peer, address));
      }
      return true;
    } catch (IllegalArgumentException e) {
      given.error(Settings.PEERS, "'%s': %s".formatted(part, e.getMessage()));
      return false;
    }
  }
}
