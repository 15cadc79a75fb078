package io.tidemark.http.resource.access;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.service.AccessControl.Denial;
import io.tidemark.node.service.AccessControl.Issued;
import io.tidemark.node.service.AccessControl.Propagation;
import io.tidemark.node.service.AccessControl.Verdict;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes API keys, tenants and related objects as JSON. */
final class AccessJson {

  private AccessJson() {}

  /** Writes a newly created or rotated key. This is the only response that contains the secret. */
  static void write(JsonGenerator json, Issued issued) throws IOException {
    json.writeStringField("key", issued.key().reveal());
    write(json, issued.record());
    writePropagation(json, issued.inForce());
  }

  /** Writes a key's metadata. */
  static void write(JsonGenerator json, KeyRecord key) throws IOException {
    json.writeStringField("id", key.id().value());
    json.writeStringField("tenant", key.tenant().value());
    json.writeStringField("description", key.description());
    write(json, key.grants());
    json.writeArrayFieldStart("networks");
    for (String network : key.networks()) {
      json.writeString(network);
    }
    json.writeEndArray();
    json.writeObjectFieldStart("limits");
    writeLimit(json, "ids_per_second", key.idsPerSecond());
    json.writeEndObject();
    writeTime(json, "created_at", key.createdMillis());
    json.writeStringField("created_by", key.createdBy().isEmpty() ? null : key.createdBy());
    writeTime(json, "expires_at", key.endMillis());
    writeTime(json, "last_used", key.usedMillis());
    if (key.former() != null) {
      writeTime(json, "former_secret_until", key.formerEndMillis());
    }
    writeWarnings(json, ClusterRoles.warnings(key.tenant(), key.grants()));
  }

  /** Writes the warnings, omitting the field if there are none. */
  static void writeWarnings(JsonGenerator json, List<String> warnings) throws IOException {
    if (!warnings.isEmpty()) {
      json.writeArrayFieldStart("warnings");
      for (String warning : warnings) {
        json.writeString(warning);
      }
      json.writeEndArray();
    }
  }

  static void write(JsonGenerator json, Grants grants) throws IOException {
    json.writeArrayFieldStart("grants");
    for (Grant grant : grants.list()) {
      json.writeStartObject();
      write(json, grant);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  static void write(JsonGenerator json, TenantRecord tenant) throws IOException {
    TenantLimits limits = tenant.limits();
    json.writeStringField("name", tenant.name().value());
    json.writeObjectFieldStart("limits");
    writeLimit(json, "ids_per_second", limits.idsPerSecond());
    writeLimit(json, "ids_per_day", limits.idsPerDay());
    if (limits.namespaces() == 0) {
      json.writeNullField("namespaces");
    } else {
      json.writeNumberField("namespaces", limits.namespaces());
    }
    json.writeEndObject();
    json.writeNumberField("keys", tenant.keys());
    writeTime(json, "created_at", tenant.createdMillis());
  }

  static void write(JsonGenerator json, Denial denial) throws IOException {
    json.writeStringField(
        "principal", denial.principal().text().isEmpty() ? null : denial.principal().text());
    json.writeStringField("from", denial.from());
    json.writeStringField("permission", denial.permission().word());
    json.writeStringField(
        "namespace", denial.namespace() == null ? null : denial.namespace().value());
    json.writeStringField("fault", denial.fault().isEmpty() ? null : denial.fault());
    json.writeNumberField("times", denial.times());
    json.writeStringField("last", denial.last().toString());
  }

  static void write(JsonGenerator json, Verdict verdict) throws IOException {
    json.writeBooleanField("allowed", verdict.allowed());
    writeGrant(json, verdict.grant());
    json.writeStringField("detail", verdict.detail());
  }

  /** Writes which nodes have applied a change and which may still use the previous state. */
  static void writePropagation(JsonGenerator json, Propagation force) throws IOException {
    json.writeArrayFieldStart("in_force_on");
    for (NodeName node : force.on()) {
      json.writeString(node.value());
    }
    json.writeEndArray();
    json.writeArrayFieldStart("still_holding");
    for (NodeName node : force.others()) {
      json.writeStartObject();
      json.writeStringField("node", node.value());
      json.writeStringField("until", String.valueOf(force.until()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeGrant(JsonGenerator json, @Nullable Grant grant) throws IOException {
    if (grant == null) {
      json.writeNullField("by");
    } else {
      json.writeObjectFieldStart("by");
      write(json, grant);
      json.writeEndObject();
    }
  }

  private static void write(JsonGenerator json, Grant grant) throws IOException {
    json.writeStringField("role", grant.role().word());
    json.writeArrayFieldStart("namespaces");
    for (NamePattern pattern : grant.namespaces()) {
      json.writeString(pattern.text());
    }
    json.writeEndArray();
  }

  private static void writeLimit(JsonGenerator json, String field, long limit) throws IOException {
    json.writeStringField(field, limit == 0 ? null : Long.toString(limit));
  }

  static void writeTime(JsonGenerator json, String field, long millis) throws IOException {
    json.writeStringField(field, millis == 0 ? null : Instant.ofEpochMilli(millis).toString());
  }
}
