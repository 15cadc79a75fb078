package io.tidemark.node.cluster.start;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.ChecksummedFile;
import io.tidemark.replica.ratis.PeerRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * Durable state of address changes: the former addresses of members, and the new addresses of a
 * cluster move until the Raft configuration has them. Thread-safe.
 */
public final class AddressBook implements PeerRoutes.Addresses {

  private static final int VERSION = 1;

  /** The number of former addresses kept per node name; older ones are dropped. */
  private static final int FORMER_MAX = 8;

  private final ChecksummedFile file;
  private volatile Stored stored;

  /**
   * A cluster move that this node has committed to.
   *
   * @param addresses the new address of every member
   * @param membersIndex of the latest configuration that any member knew before the move
   * @param confirmed whether every member is known to have committed to it
   */
  record Pending(SortedMap<String, String> addresses, long membersIndex, boolean confirmed) {

    SortedMap<NodeName, HostPort> members() {
      SortedMap<NodeName, HostPort> members = new TreeMap<>();
      addresses.forEach(
          (name, address) -> members.put(new NodeName(name), HostPort.parse(address)));
      return members;
    }
  }

  private record Stored(
      int version, SortedMap<String, List<String>> former, @Nullable Pending move) {}

  /** Loaded on first use: most directories have no such file. */
  private static final class Json {
    static final JsonMapper MAPPER =
        JsonMapper.builderWithJackson2Defaults()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();
  }

  private AddressBook(ChecksummedFile file, Stored stored) {
    this.file = file;
    this.stored = stored;
  }

  /**
   * Reads the file, if there is one.
   *
   * @throws IOException if it is damaged, or of a later version
   */
  public static AddressBook open(Path path) throws IOException {
    ChecksummedFile file = new ChecksummedFile(path);
    Optional<String> text = file.read();
    if (text.isEmpty()) {
      return new AddressBook(file, new Stored(VERSION, new TreeMap<>(), null));
    }
    try {
      JsonNode content = Json.MAPPER.readTree(text.get());
      int version = content.path("version").asInt();
      if (version > VERSION) {
        throw new IOException(
            "%s is of version %d, and this node supports up to %d; upgrade this node"
                .formatted(path, version, VERSION));
      }
      return new AddressBook(file, Json.MAPPER.treeToValue(content, Stored.class));
    } catch (JacksonException e) {
      throw new IOException("%s can't be parsed".formatted(path), e);
    }
  }

  public @Nullable Pending pending() {
    return stored.move();
  }

  /** Returns whether the member once had this address. */
  boolean wasAt(String member, String address) {
    return stored.former().getOrDefault(member, List.of()).contains(address);
  }

  @Override
  public String current(String member, String configured) {
    Pending move = pending();
    return move != null && wasAt(member, configured)
        ? move.addresses().getOrDefault(member, configured)
        : configured;
  }

  /** Returns the same members with the pending move, if any, applied. */
  public SortedMap<NodeName, HostPort> current(Map<NodeName, HostPort> members) {
    SortedMap<NodeName, HostPort> current = new TreeMap<>();
    members.forEach((name, address) ->
        current.put(name, HostPort.parse(current(name.value(), address.toString()))));
    return current;
  }

  /** Records the addresses in {@code before} that are no longer in use. */
  public synchronized void retire(Map<NodeName, HostPort> before, Map<NodeName, HostPort> after)
      throws IOException {
    write(formerWith(before, after), stored.move());
  }

  /**
   * Extends a pending move to a configuration from before it. A node that had missed this
   * configuration when it committed would otherwise take an old address for a current one.
   */
  public synchronized void catchUp(Map<NodeName, HostPort> members, long membersIndex)
      throws IOException {
    Pending move = pending();
    if (move != null && membersIndex <= move.membersIndex()) {
      retire(members, move.members());
    }
  }

  /** Commits this node to a cluster move. */
  public synchronized void begin(
      Map<NodeName, HostPort> from, Map<NodeName, HostPort> to, long membersIndex)
      throws IOException {
    write(formerWith(from, to), new Pending(StartExchange.texts(to), membersIndex, false));
  }

  /** Records that every member has committed to the move. */
  synchronized void confirm(Pending move) throws IOException {
    write(stored.former(), new Pending(move.addresses(), move.membersIndex(), true));
  }

  /** Records that the Raft configuration has the new addresses. */
  public synchronized void finish() throws IOException {
    write(stored.former(), null);
  }

  private SortedMap<String, List<String>> formerWith(
      Map<NodeName, HostPort> before, Map<NodeName, HostPort> after) {
    SortedMap<String, List<String>> former = new TreeMap<>(stored.former());
    before.forEach((name, address) -> {
      if (!address.equals(after.get(name))) {
        List<String> all = new ArrayList<>(former.getOrDefault(name.value(), List.of()));
        all.remove(address.toString());
        all.addFirst(address.toString());
        former.put(name.value(), all.stream().limit(FORMER_MAX).toList());
      }
    });
    return former;
  }

  private void write(SortedMap<String, List<String>> former, @Nullable Pending move)
      throws IOException {
    Stored next = new Stored(VERSION, former, move);
    if (!next.equals(stored)) {
      file.write(Json.MAPPER.writeValueAsString(next) + "\n");
      stored = next;
    }
  }
}
