package io.tidemark.node.config.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.Identity.KnownMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores the identity as human-readable JSON with a checksum line. */
final class IdentityFile {

  /** The format without a root key, which every version of Tidemark can read. */
  private static final int VERSION = 1;

  /**
   * The format with a root key. An older version must refuse it, or it would serve without
   * authentication.
   */
  private static final int VERSION_WITH_ROOT_KEY = 2;

  /** Omitted if there is no root key. */
  private static final String ROOT_KEY = "root_key";

  /** Omitted unless the node is joining. */
  private static final String ADMISSION_TERM = "admission_term";

  private static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private final ChecksummedFile file;

  IdentityFile(Path directory) {
    this.file = new ChecksummedFile(NodeFile.IDENTITY.in(directory));
  }

  /**
   * Reads the identity.
   *
   * @return empty if the directory has none
   * @throws IOException if it is unreadable, torn, or of a later version
   */
  Optional<Identity> read() throws IOException {
    Optional<String> text = file.read();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      JsonNode stored = JSON.readTree(text.get());
      requireKnown(stored.path("version").asInt(VERSION));
      if (stored instanceof ObjectNode fields) {
        fields.putIfAbsent(ROOT_KEY, fields.stringNode(""));
        fields.putIfAbsent(ADMISSION_TERM, fields.numberNode(0));
      }
      return Optional.of(JSON.treeToValue(stored, Stored.class).identity());
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException(
          "%s can't be parsed: %s"
              .formatted(file.path(), firstLine(String.valueOf(e.getMessage()))),
          e);
    }
  }

  /** Runs before the fields are bound, because a later version may have unknown fields. */
  private void requireKnown(int version) throws IOException {
    if (version > VERSION_WITH_ROOT_KEY) {
      throw new IOException(
          "%s is of version %d, and this node supports up to %d; upgrade this node"
              .formatted(file.path(), version, VERSION_WITH_ROOT_KEY));
    }
  }

  void write(Identity identity) throws IOException {
    file.write(JSON.writeValueAsString(Stored.of(identity)) + "\n");
  }

  private static String firstLine(String message) {
    return message.lines().findFirst().orElse("");
  }

  /** The file's fields. */
  @JsonPropertyOrder({
    "version",
    "cluster_id",
    "node",
    "phase",
    "peers",
    "listeners",
    "members_index",
    "incarnation",
    "process_nonce",
    ROOT_KEY,
    ADMISSION_TERM
  })
  private record Stored(
      int version,
      String clusterId,
      String node,
      Identity.Phase phase,
      Map<String, String> peers,
      List<String> listeners,
      long membersIndex,
      long incarnation,
      String processNonce,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String rootKey,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long admissionTerm) {

    static Stored of(Identity identity) {
      KnownMembers members = identity.members();
      Map<String, String> peers = new TreeMap<>();
      members.peers().forEach((name, address) -> peers.put(name.value(), address.toString()));
      RootKey root = identity.rootKey();
      return new Stored(
          root == null ? VERSION : VERSION_WITH_ROOT_KEY,
          identity.clusterId(),
          identity.node().value(),
          identity.phase(),
          peers,
          members.listeners().stream().map(NodeName::value).toList(),
          members.index(),
          identity.incarnation(),
          identity.processNonce(),
          root == null ? "" : root.text(),
          identity.admissionTerm());
    }

    Identity identity() {
      if (version < 1) {
        throw new IllegalArgumentException("there is no version " + version);
      }
      SortedMap<NodeName, HostPort> members = new TreeMap<>();
      peers.forEach((name, address) -> members.put(new NodeName(name), HostPort.parse(address)));
      return new Identity(
          UUID.fromString(clusterId).toString(),
          new NodeName(node),
          phase,
          new KnownMembers(
              members,
              listeners.stream().map(NodeName::new).collect(Collectors.toCollection(TreeSet::new)),
              membersIndex),
          incarnation,
          processNonce,
          rootKey.isEmpty() ? null : RootKey.parse(rootKey),
          admissionTerm);
    }
  }
}
