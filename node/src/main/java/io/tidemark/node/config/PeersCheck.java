package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Parses the peer list and reports all of its errors. */
final class PeersCheck {
  static final int PEERS_MAX = 7;

  private final Map<String, Setting> settings;
  private final Set<String> misspelt;
  private final ConfigErrors errors;
  private final List<String> warnings;

  /**
   * @param misspelt settings that were already reported as misspelt
   * @param errors receives errors
   * @param warnings receives warnings
   */
  PeersCheck(
      Map<String, Setting> settings,
      Set<String> misspelt,
      ConfigErrors errors,
      List<String> warnings) {
    this.settings = settings;
    this.misspelt = misspelt;
    this.errors = errors;
    this.warnings = warnings;
  }

  /** Returns the peers that could be parsed, which may be none. */
  SortedMap<NodeName, HostPort> result() {
    SortedMap<NodeName, HostPort> peers = new TreeMap<>();
    Map<HostPort, NodeName> byAddress = new HashMap<>();
    Setting setting = settings.get(ConfigKey.PEERS.path());
    if (setting == null && misspelt.contains(ConfigKey.PEERS.path())) {
      return peers;
    }
    if (setting == null) {
      errors.add(
          "peers is not set; give --peers, TIDEMARK_PEERS or 'peers:' in the file, for example"
              + " --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400");
      return peers;
    }
    boolean whole = true;
    for (String part : setting.value().split(",", -1)) {
      whole &= addPeer(part.strip(), peers, byAddress);
    }
    if (peers.size() > PEERS_MAX) {
      errors.add(
          ConfigKey.PEERS,
          "%d members are more than %d; every reservation waits for a majority, so use 3 or 5"
              .formatted(peers.size(), PEERS_MAX));
    } else if (whole && peers.size() % 2 == 0 && !settings.containsKey(ConfigKey.JOIN.path())) {
      warnings.add(
          "peers (from %s): %d members survive no more failures than %d; use 3 or 5"
              .formatted(setting.origin(), peers.size(), peers.size() - 1));
    }
    return peers;
  }

  /** Adds this node to the peers at its advertised address, unless it is among them. */
  void addSelf(@Nullable NodeName name, SortedMap<NodeName, HostPort> peers) {
    Setting advertise = settings.get(ConfigKey.ADVERTISE.path());
    if (name == null || peers.isEmpty()) {
      return;
    }
    if (advertise != null) {
      try {
        addAdvertised(name, HostPort.parse(advertise.value()), peers);
      } catch (IllegalArgumentException e) {
        errors.add(ConfigKey.ADVERTISE, "%s; for example 10.0.0.4:7400".formatted(e.getMessage()));
      }
    } else if (!peers.containsKey(name)) {
      errors.add(
          ConfigKey.NAME,
          "'%s' is not among the peers %s (from %s); name one of them, or add %s=HOST:PORT to the peers"
              .formatted(name, peers.keySet(), errors.origin(ConfigKey.PEERS), name));
    }
  }

  private void addAdvertised(NodeName name, HostPort address, SortedMap<NodeName, HostPort> peers) {
    HostPort listed = peers.get(name);
    if (address.isWildcard()) {
      errors.add(
          ConfigKey.ADVERTISE,
          "%s can't be reached by the others; give the address by which they reach this node"
              .formatted(address));
    } else if (listed != null && !listed.equals(address)) {
      errors.add(
          ConfigKey.ADVERTISE,
          "is %s, but the peers have %s=%s; make them equal".formatted(address, name, listed));
    } else if (listed == null && peers.containsValue(address)) {
      errors.add(
          ConfigKey.ADVERTISE,
          "%s is the address of one of the peers; every node needs its own".formatted(address));
    }
    peers.putIfAbsent(name, address);
  }

  /** Returns whether the entry could be parsed. */
  private boolean addPeer(
      String part, SortedMap<NodeName, HostPort> peers, Map<HostPort, NodeName> byAddress) {
    int equals = part.indexOf('=');
    if (equals < 0) {
      errors.add(
          ConfigKey.PEERS,
          "'%s' is not NAME=HOST:PORT; for example %s"
              .formatted(part, ValueSuggestions.peer(part)));
      return false;
    }
    try {
      NodeName peer = new NodeName(part.substring(0, equals).strip());
      HostPort address = HostPort.parse(part.substring(equals + 1).strip());
      if (address.isWildcard()) {
        errors.add(
            ConfigKey.PEERS,
            "%s=%s can't be reached by the others; give the address by which they reach it"
                .formatted(peer, address));
      }
      if (peers.put(peer, address) != null) {
        errors.add(
            ConfigKey.PEERS, "'%s' is named twice; every peer needs its own name".formatted(peer));
      }
      NodeName other = byAddress.put(address, peer);
      if (other != null && !other.equals(peer)) {
        errors.add(
            ConfigKey.PEERS,
            "%s and %s have the same address %s; every peer needs its own"
                .formatted(other, peer, address));
      }
      return true;
    } catch (IllegalArgumentException e) {
      errors.add(ConfigKey.PEERS, "'%s': %s".formatted(part, e.getMessage()));
      return false;
    }
  }
}
