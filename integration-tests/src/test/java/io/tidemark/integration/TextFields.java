package io.tidemark.integration;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lists the fields and parameters in which the OpenAPI document accepts text for a change. */
final class TextFields {

  /** Fields that hold a number, a time, an address, a fixed word or a name that stays visible. */
  private static final String NOT_FREE_TEXT =
      """
      attempt algorithms date early expires_in format ids_per_day ids_per_second late max networks
      overlap period range_size_max range_size_min retention start step to token ttl workers
      closed_through step_limit year_starts zone configuration_index If-Match If-None-Match Tidemark-Void
      kind mode number_at order permission preset rendering reset role series_counter state
      namespace tenant NamespaceRule.name namespaces/{name} tenants/{tenant} ResumeMatchingRequest.pattern
      SnowflakeLayout.epoch AddRequest.name ReplaceRequest.by raft_address members/{name}
      corrects_namespace query.allow_jump query.allow_missing_refs query.dry_run query.encoding
      SeriesSeed.last query.from query.spelling query.unambiguous query.update query.year
      query.allow_mostly_cancelled query.allow_unusual_dates query.immediate_retention query.overwrite
      query.planned_namespaces query.planned_tenant query.replace
      """;

  /** Fields that only select something which another field has stored, or that are not stored. */
  private static final String NOT_STORED =
      """
      AccessCheck.key KeyRotationRequest.key KeyRotationRequest.replaces
      DecodeRequest.id RootKeyRequest.proof ResumeRequest.after query.series
      compensations/{id} keys/{id} persons/{name} refs/{ref} series/{series} SeriesList.series
      CancelRequest.id ExplainRequest.first ExplainRequest.last
      GenerateRequest.corrects Reservation.corrects
      query.cancelled_if query.column query.date_format query.sheet query.where
      """;

  private static final Set<String> EXEMPT = Set.of((NOT_FREE_TEXT + NOT_STORED).split("\\s+"));

  private final JsonNode document;
  private final Set<String> fields = new TreeSet<>();

  private TextFields(JsonNode document) {
    this.document = document;
  }

  /** Returns names such as {@code LeaseRequest.holder} and {@code leases/{name}}. */
  static Set<String> of(JsonNode openApi) {
    TextFields walk = new TextFields(openApi);
    for (var path : openApi.required("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        if (!operation.getKey().equals("get")) {
          walk.operation(path.getKey(), operation.getValue());
        }
      }
    }
    walk.fields.removeIf(field ->
        EXEMPT.contains(field) || EXEMPT.contains(field.substring(field.lastIndexOf('.') + 1)));
    return walk.fields;
  }

  private void operation(String path, JsonNode operation) {
    List<String> segments = List.of(path.split("/"));
    for (JsonNode listed : operation.path("parameters")) {
      JsonNode parameter = resolve(listed);
      String place = parameter.path("in").asString();
      String name = parameter.path("name").asString();
      if (!place.equals("path")) {
        fields.add(place + "." + name);
      }
    }
    for (int i = 1; i < segments.size(); i++) {
      if (segments.get(i).startsWith("{")) {
        fields.add(segments.get(i - 1) + "/" + segments.get(i));
      }
    }
    operation.at("/requestBody/content").forEach(content -> schema(path, content.path("schema")));
  }

  private void schema(String name, JsonNode schema) {
    List<JsonNode> alternatives =
        Stream.of("allOf", "anyOf", "oneOf")
            .flatMap(word -> schema.path(word).valueStream())
            .toList();
    if (schema.has("$ref")) {
      String pointer = schema.path("$ref").asString().substring(1);
      schema(pointer.substring(pointer.lastIndexOf('/') + 1), document.at(pointer));
    } else if (!alternatives.isEmpty()) {
      alternatives.forEach(alternative -> schema(name, alternative));
    } else if (schema.has("items")) {
      schema(name, schema.path("items"));
    } else if (schema.has("properties")) {
      for (var property : schema.path("properties").properties()) {
        schema(name + "." + property.getKey(), property.getValue());
      }
    } else if (!schema.has("format")
        && !schema.path("type").toString().matches(".*(integer|number|boolean).*|\"null\"")) {
      fields.add(name);
    }
  }

  private JsonNode resolve(JsonNode node) {
    return node.has("$ref") ? document.at(node.path("$ref").asString().substring(1)) : node;
  }
}
