package io.tidemark.http.resource.access;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.namespace.RuleParser;
import io.tidemark.node.access.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The request body that creates an API key.
 *
 * @param tenant the owner; empty for the caller's tenant
 * @param idsPerSecond 0 for unlimited
 * @param life empty if the key never expires
 */
record KeyBody(
    Optional<TenantId> tenant,
    String description,
    Grants grants,
    List<String> networks,
    long idsPerSecond,
    Optional<Duration> life) {

  static KeyBody read(byte[] body) throws ApiErrorException {
    JsonFields fields = Requests.fields(body);
    Optional<TenantId> tenant = Requests.tenantField(fields);
    String description = fields.text("description").orElse("");
    if (description.length() > KeyRecord.DESCRIPTION_LENGTH_MAX) {
      fields.addError(
          "description", "has more than %d characters".formatted(KeyRecord.DESCRIPTION_LENGTH_MAX));
    }
    Grants grants = grants(fields);
    List<String> networks = networks(fields);
    long idsPerSecond =
        fields.object("limits").map(limits -> Requests.limit(limits, "ids_per_second")).orElse(0L);
    Optional<Duration> life = Requests.duration(fields, "expires_in");
    Requests.check(fields);
    return new KeyBody(tenant, description, grants, networks, idsPerSecond, life);
  }

  /** Parses the grants, and records a field error if there are none. */
  static Grants grants(JsonFields fields) {
    List<JsonFields> given = fields.objects("grants");
    if (given.isEmpty()) {
      fields.addError(
          "grants",
          "is required, such as [{\"role\":\"issuer\",\"namespaces\":[\"orders*\"]}]; roles are "
              + Requests.apiNames(Role.class));
    } else if (given.size() > Grants.COUNT_MAX) {
      fields.addError("grants", "has more than %d items".formatted(Grants.COUNT_MAX));
      return Grants.NONE;
    }
    return new Grants(given.stream().flatMap(grant -> grant(grant).stream()).toList());
  }

  private static Optional<Grant> grant(JsonFields fields) {
    if (!fields.has("role")) {
      fields.addError("role", "is required: one of " + Requests.apiNames(Role.class));
    }
    Role role = RuleParser.constant(fields, "role", Role.class, Role.READER);
    List<String> names = fields.strings("namespaces");
    List<NamePattern> patterns = new ArrayList<>();
    for (String name : names) {
      if (NamePattern.isValid(name)) {
        patterns.add(new NamePattern(name));
      } else {
        fields.addError("namespaces", "must be namespace names, or name prefixes followed by *");
      }
    }
    if (patterns.isEmpty()) {
      patterns.add(NamePattern.ANY);
    }
    if (patterns.size() > Grant.NAMESPACES_MAX) {
      fields.addError("namespaces", "has more than %d items".formatted(Grant.NAMESPACES_MAX));
      return Optional.empty();
    }
    if (role.isClusterWide() && !patterns.equals(List.of(NamePattern.ANY))) {
      fields.addError(
          "namespaces",
          "can't be given with role %s, which applies to the whole cluster".formatted(role.word()));
      return Optional.empty();
    }
    return Optional.of(new Grant(role, patterns));
  }

  private static List<String> networks(JsonFields fields) {
    List<String> networks = new ArrayList<>();
    for (String text : fields.strings("networks")) {
      Optional<Network> network = Network.parse(text);
      if (network.isEmpty()) {
        fields.addError(
            "networks",
            "must be addresses or networks, such as 10.1.2.3, 10.1.0.0/16 or 2001:db8::/32");
      }
      network.ifPresent(read -> networks.add(read.toString()));
    }
    if (networks.size() > KeyRecord.NETWORKS_MAX) {
      fields.addError("networks", "has more than %d items".formatted(KeyRecord.NETWORKS_MAX));
    }
    return networks;
  }
}
