package io.tidemark.jepsen.os;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A virtual switch with hosts, built from network namespaces. Each node has its own address.
 * Traffic between nodes can be dropped or throttled without affecting the clients, which run in the
 * machine's own namespace. Needs root and Linux.
 *
 * <p>Names include this process's ID, to distinguish the leftovers of a killed run from a live one.
 */
public final class Network implements AutoCloseable {
  private static final String PREFIX = "tmj";
  private static final int CLIENT_HOST = 254;
  private static final int SUBNETS = 250;

  private final long owner;
  private final int subnet;
  private final List<String> hosts = new ArrayList<>();

  private Network(long owner, int subnet) {
    this.owner = owner;
    this.subnet = subnet;
  }

  /** Creates the switch and removes the leftovers of dead runs. */
  public static Network create() {
    removeLeftovers();
    long owner = ProcessHandle.current().pid();
    Network network = new Network(owner, (int) (owner % SUBNETS));
    network.addSwitch();
    return network;
  }

  private static void removeLeftovers() {
    Shell.run("ip", "netns", "list")
        .lines()
        .map(line -> line.split(" ", 2)[0])
        .filter(name -> name.startsWith(PREFIX + "-"))
        .filter(name -> !isOwned(name))
        .forEach(Network::removeLeftover);
  }

  /** A node that was paused when its run died can't notice that its input is closed. */
  private static void removeLeftover(String namespace) {
    Shell.run("ip", "netns", "pids", namespace)
        .lines()
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .forEach(ProcessHandle::destroyForcibly);
    Shell.run("ip", "netns", "delete", namespace);
  }

  private static boolean isOwned(String namespace) {
    String owner = namespace.split("-", 3)[1];
    return ProcessHandle.of(Long.parseLong(owner)).isPresent();
  }

  private String namespace(String host) {
    return "%s-%d-%s".formatted(PREFIX, owner, host);
  }

  /** Interface names have 15 characters at most. */
  private String link(String host) {
    return "%s%d%s".formatted(PREFIX, owner % 1_000_000, host);
  }

  private String address(int host) {
    // RFC 2544 keeps these addresses for tests of network devices.
    return "198.18.%d.%d".formatted(subnet, host);
  }

  private void addSwitch() {
    String bridge = namespace("switch");
    Shell.run("ip", "netns", "add", bridge);
    in("switch", "ip", "link", "add", "br0", "type", "bridge");
    in("switch", "ip", "link", "set", "br0", "up");
    String own = link("c");
    Shell.run("ip", "link", "add", own, "type", "veth", "peer", "name", "client", "netns", bridge);
    in("switch", "ip", "link", "set", "client", "master", "br0", "up");
    Shell.run("ip", "address", "add", address(CLIENT_HOST) + "/24", "dev", own);
    Shell.run("ip", "link", "set", own, "up");
  }

  /** Adds a host. */
  public void add(String host) {
    hosts.add(host);
    String namespace = namespace(host);
    Shell.run("ip", "netns", "add", namespace);
    in(
        "switch", "ip", "link", "add", host, "type", "veth", "peer", "name", "eth0", "netns",
        namespace);
    in("switch", "ip", "link", "set", host, "master", "br0", "up");
    in(host, "ip", "address", "add", addressOf(host) + "/24", "dev", "eth0");
    in(host, "ip", "link", "set", "lo", "up");
    in(host, "ip", "link", "set", "eth0", "up");
    in(host, "nft", "add table ip jepsen");
    for (String chain : List.of("partition", "loss")) {
      in(
          host,
          "nft",
          "add chain ip jepsen %s { type filter hook input priority 0; }".formatted(chain));
    }
    // Create the chain first, so that connections opened before a rule is added are tracked.
    in(host, "nft", "add chain ip jepsen divert { type nat hook output priority -100; }");
    in(host, "nft", "add chain ip jepsen sever { type filter hook output priority 0; }");
  }

  /** Returns the address at which other hosts and clients reach a host. */
  public String addressOf(String host) {
    return address(1 + hosts.indexOf(host));
  }

  /** Where hosts find the clients. */
  public String addressOfClients() {
    return address(CLIENT_HOST);
  }

  /** Returns the command prefix that runs a command on a host. */
  public List<String> on(String host) {
    return List.of("ip", "netns", "exec", namespace(host));
  }

  private String in(String host, String... words) {
    List<String> command = new ArrayList<>(on(host));
    command.addAll(Arrays.asList(words));
    return Shell.run(command.toArray(new String[0]));
  }

  /** Drops all packets from {@code from} to {@code to}. */
  public void drop(String from, String to) {
    in(to, "nft", "add rule ip jepsen partition ip saddr %s drop".formatted(addressOf(from)));
  }

  /** Drops all packets between the two hosts. */
  public void cut(String one, String other) {
    drop(one, other);
    drop(other, one);
  }

  /**
   * Black-holes the existing connections from {@code from} to a port of {@code to}. Other
   * connections, including new ones, still work.
   *
   * @return the number of affected connections
   */
  public int stick(String from, String to, int port) {
    List<String> listSockets = new ArrayList<>(on(from));
    listSockets.addAll(List.of("ss", "-Htn", "state", "established"));
    String peer = "%s:%d".formatted(addressOf(to), port);
    List<String> ports =
        Shell.run(listSockets.toArray(new String[0]))
            .lines()
            // Received, sent, own address, peer's; IPv4 may be written as mapped to IPv6.
            .map(line -> line.replace("[::ffff:", "").replace("]", "").strip().split("\\s+"))
            .filter(words -> words.length >= 4 && words[3].equals(peer))
            .map(words -> words[2].substring(words[2].lastIndexOf(':') + 1))
            .toList();
    for (String own : ports) {
      in(
          to,
          "nft",
          "add rule ip jepsen partition ip saddr %s tcp sport %s tcp dport %d drop"
              .formatted(addressOf(from), own, port));
      in(
          from,
          "nft",
          "add rule ip jepsen partition ip saddr %s tcp sport %d tcp dport %s drop"
              .formatted(addressOf(to), port, own));
    }
    return ports.size();
  }

  /** Drops the given percentage of packets from other hosts to this one. */
  public void lose(String host, int percent) {
    for (String other : hosts) {
      if (!other.equals(host)) {
        in(
            host,
            "nft",
            "add rule ip jepsen loss ip saddr %s numgen random mod 100 < %d drop"
                .formatted(addressOf(other), percent));
      }
    }
  }

  /**
   * Drops the larger packets between this host and the others, without telling the sender. A lower
   * MTU wouldn't do that: with segmentation offload, a veth link passes packets of any size.
   */
  public void loseLarge(String host, int bytesMax) {
    String rule = "add rule ip jepsen loss ip saddr %s meta length > %d counter drop";
    in(host, "nft", rule.formatted("!= " + addressOfClients(), bytesMax));
    for (String other : hosts) {
      if (!other.equals(host)) {
        in(other, "nft", rule.formatted(addressOf(host), bytesMax));
      }
    }
  }

  /** Returns whether {@link #loseLarge} has dropped a packet. */
  public boolean hasLostLarge() {
    return hosts.stream()
        .map(host -> in(host, "nft", "list chain ip jepsen loss"))
        .anyMatch(rules -> rules.matches("(?s).*counter packets [1-9].*"));
  }

  /** Drops all packets to a port of this host. The connections that the host opens still work. */
  public void closePort(String host, int port) {
    in(host, "nft", "add rule ip jepsen partition tcp dport %d drop".formatted(port));
  }

  /** Limits the host's outgoing bandwidth. */
  public void slow(String host, int kilobitsPerSecond) {
    in(
        host,
        "tc",
        "qdisc",
        "replace",
        "dev",
        "eth0",
        "root",
        "tbf",
        "rate",
        kilobitsPerSecond + "kbit",
        "burst",
        "16kb",
        "latency",
        "400ms");
  }

  /** Returns the address on which proxies between hosts listen. */
  public String clientAddress() {
    return address(CLIENT_HOST);
  }

  /**
   * Redirects new connections from {@code from} to a port of {@code to} to another address.
   * Existing connections are reset.
   */
  public void divert(String from, String to, int port, String newAddress, int newPort) {
    in(
        from,
        "nft",
        "add rule ip jepsen divert ip daddr %s tcp dport %d dnat to %s:%d"
            .formatted(addressOf(to), port, newAddress, newPort));
    reset(from, to, port);
  }

  /** From now on connections of {@code from} to a port of {@code to} are reset. */
  public void reset(String from, String to, int port) {
    in(
        from,
        "nft",
        "add rule ip jepsen sever ip daddr %s tcp dport %d reject with tcp reset"
            .formatted(addressOf(to), port));
  }

  /** Stops resetting connections. */
  public void endResets() {
    hosts.forEach(host -> in(host, "nft", "flush chain ip jepsen sever"));
  }

  /** Returns a human-readable dump of a host's connections and packet filters. */
  public String state(String host) {
    StringBuilder state = new StringBuilder();
    for (List<String> query : List.of(List.of("ss", "-tnoi"), List.of("nft", "list", "ruleset"))) {
      List<String> words = new ArrayList<>(on(host));
      words.addAll(query);
      state.append("$ %s\n%s\n".formatted(String.join(" ", query), Shell.tryRun(words).output()));
    }
    return state.toString();
  }

  /** Lets everything pass again. */
  public void heal() {
    for (String host : hosts) {
      for (String chain : List.of("partition", "loss", "divert", "sever")) {
        in(host, "nft", "flush chain ip jepsen " + chain);
      }
      List<String> shape = new ArrayList<>(on(host));
      shape.addAll(List.of("tc", "qdisc", "delete", "dev", "eth0", "root"));
      Shell.tryRun(shape); // Fails where there is none.
    }
  }

  /** Removes the hosts and the switch. Processes still running there lose their network. */
  @Override
  public void close() {
    List<String> all = new ArrayList<>(hosts);
    all.add("switch");
    for (String host : all) {
      Shell.tryRun(List.of("ip", "netns", "delete", namespace(host)));
    }
    Shell.tryRun(List.of("ip", "link", "delete", link("c")));
    hosts.clear();
  }
}
