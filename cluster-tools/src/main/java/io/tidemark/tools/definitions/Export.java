package io.tidemark.tools.definitions;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.definition.Definition;
import io.tidemark.http.api.definition.Definition.ObjectType;
import io.tidemark.http.json.ApiJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tools.jackson.core.json.JsonWriteFeature;

/** Writes definitions as the file that {@link DefinitionsFile} reads. */
final class Export {

  private Export() {}

  /** Returns whether every cluster has this definition, so that a file needn't name it. */
  static boolean isBuiltIn(Definition definition) {
    return Subject.of(definition)
            .equals(new Subject(ObjectType.TENANT, "", TenantId.DEFAULT.value()))
        && definition.fields().isEmpty();
  }

  static String yaml(List<Definition> definitions) {
    DumpSettings settings =
        DumpSettings.builder()
            .setSchema(new CoreSchema())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setSplitLines(false)
            .setDereferenceAliases(true)
            .build();
    return new Dump(settings, new Quoting(settings)).dumpToString(document(definitions));
  }

  /** Escapes line breaks and control characters, some of which other styles would lose. */
  private static final class Quoting extends StandardRepresenter {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    Quoting(DumpSettings settings) {
      super(settings);
      representers.put(
          String.class,
          text ->
              representScalar(
                  Tag.STR,
                  (String) text,
                  INVISIBLE.matcher((String) text).find()
                      ? ScalarStyle.DOUBLE_QUOTED
                      : ScalarStyle.PLAIN));
    }
  }

  static String json(List<Definition> definitions) {
    return ApiJson.MAPPER
        .writerWithDefaultPrettyPrinter()
        .with(JsonWriteFeature.ESCAPE_NON_ASCII)
        .writeValueAsString(document(definitions));
  }

  private static Map<String, Object> document(List<Definition> definitions) {
    Map<String, Map<String, Object>> tenants = new TreeMap<>();
    Map<String, Map<String, Object>> namespaces = new TreeMap<>();
    Map<String, Object> issuers = new TreeMap<>();
    for (Definition each : definitions) {
      switch (Subject.of(each).type()) {
        case TENANT -> {
          if (!isBuiltIn(each)) {
            tenants.put(each.name(), new LinkedHashMap<>(each.fields()));
          }
        }
        case TOKEN_ISSUER -> issuers.put(each.name(), each.fields());
        case NAMESPACE ->
            namespaces
                .computeIfAbsent(each.tenant(), _ -> new TreeMap<>())
                .put(each.name(), each.fields());
      }
    }
    namespaces.forEach((tenant, rules) ->
        tenants
            .computeIfAbsent(tenant, _ -> new LinkedHashMap<>())
            .put(DefinitionsFile.NAMESPACES, rules));
    Map<String, Object> document = new LinkedHashMap<>();
    document.put(DefinitionsFile.TENANTS, tenants);
    if (!issuers.isEmpty()) {
      document.put(DefinitionsFile.TOKEN_ISSUERS, issuers);
    }
    return document;
  }
}
