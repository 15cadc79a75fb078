package io.tidemark.tools.debug;

import io.tidemark.http.json.ApiJson;
import java.time.InstantSource;
import tools.jackson.databind.node.ObjectNode;

/** Records which files a bundle has from each node, and which could not be fetched. */
final class DebugManifest {
  private final ObjectNode manifest = ApiJson.MAPPER.createObjectNode();

  DebugManifest(String version, InstantSource clock) {
    manifest.put("created_at", clock.instant().toString());
    manifest.put("tidemark_version", version);
    manifest.putArray("nodes");
  }

  /** Adds a node and returns its entry, to which the caller adds the files. */
  ObjectNode node(String name, String endpoint, boolean reachable, String unreachableReason) {
    ObjectNode node = manifest.withArray("nodes").addObject();
    node.put("name", name);
    node.put("endpoint", endpoint);
    node.put("reachable", reachable);
    node.put("trouble", unreachableReason);
    node.putArray("files");
    return node;
  }

  /** Returns whether a node refused a file for lack of a permission. */
  boolean hasRefusals() {
    return manifest.findValues("status").stream()
        .anyMatch(status -> status.asInt() == 401 || status.asInt() == 403);
  }

  String json() {
    return manifest.toPrettyString() + "\n";
  }
}
