package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.core.value.Sha256;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Renders the OpenAPI document as an HTML page without scripts. */
final class ReferencePage {

  private static final String STYLE =
      """
      :root { color-scheme: light dark; }
      body { font: 16px/1.5 system-ui, sans-serif; max-width: 56em; margin: auto; padding: 1em; }
      code { font: .9em ui-monospace, monospace; overflow-wrap: anywhere; }
      nav a { margin-right: 1em; }
      details { border-top: 1px solid #8884; }
      summary { cursor: pointer; padding: .5em 0; }
      summary b { display: inline-block; min-width: 5em; font-size: .8em; }
      summary span { display: block; margin-left: 1.2em; }
      dl { margin: 0 0 1em 1.2em; }
      dd { margin: 0 0 .5em 1.2em; }
      details p, h4 { margin: .5em 0 .5em 1.2em; }
      i { opacity: .7; }
      """;

  /** The content security policy: the page loads nothing else and can't be framed. */
  static final String POLICY =
      "default-src 'none'; style-src 'sha256-%s'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
          .formatted(hash(STYLE));

  private final JsonNode document;
  private final StringBuilder html = new StringBuilder();

  private ReferencePage(JsonNode document) {
    this.document = document;
  }

  static String of(ObjectNode document) {
    ReferencePage page = new ReferencePage(document);
    page.write();
    return page.html.toString();
  }

  private void write() {
    add(
        """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>Tidemark: HTTP API</title>
        <style>%s</style>
        <h1>Tidemark: HTTP API</h1>
        <p>%s</p>
        <p>OpenAPI document: <a href="openapi.json">openapi.json</a></p>
        """
            .formatted(STYLE, text(document.at("/info/description"))));
    add("<nav>");
    for (JsonNode tag : document.path("tags")) {
      add("<a href=\"#%1$s\">%1$s</a>\n".formatted(tag.path("name").asText()));
    }
    add("<a href=\"#Objects\">Objects</a></nav>\n");
    for (JsonNode tag : document.path("tags")) {
      add("<h2 id=\"%1$s\">%1$s</h2>\n".formatted(tag.path("name").asText()));
      for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
        for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
          if (method.getValue().at("/tags/0").equals(tag.path("name"))) {
            write(method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue());
          }
        }
      }
    }
    add("<h2 id=\"Objects\">Objects</h2>\n");
    for (Map.Entry<String, JsonNode> schema : document.at("/components/schemas").properties()) {
      add("<h3 id=\"%1$s\">%1$s</h3>\n<dl>\n".formatted(schema.getKey()));
      for (Map.Entry<String, JsonNode> field : schema.getValue().path("properties").properties()) {
        write(field.getKey(), field.getValue(), field.getValue().path("description"));
      }
      add("</dl>\n");
    }
  }

  private void write(String method, String path, JsonNode operation) {
    add(
        "<details id=\"%s\"><summary><b>%s</b> <code>%s</code> <span>%s</span></summary>\n"
            .formatted(
                operation.path("operationId").asText(),
                method,
                path,
                text(operation.path("summary"))));
    add("<p>%s</p>\n".formatted(text(operation.path("description"))));
    JsonNode security = operation.path("security");
    String permission = security.at("/0/bearer/0").asText();
    add(
        "<p>Requires %s</p>\n"
            .formatted(
                security.isEmpty()
                    ? "no key"
                    : permission.isEmpty() ? "any key" : "<code>" + permission + "</code>"));
    add("<h4>Request</h4>\n<dl>\n");
    for (JsonNode given : operation.path("parameters")) {
      JsonNode parameter = resolved(given);
      write(
          parameter.path("name").asText(), parameter.path("schema"), parameter.path("description"));
    }
    for (JsonNode content : operation.at("/requestBody/content")) {
      add("<dt>Body: %s".formatted(type(content.path("schema"))));
    }
    add("</dl>\n<h4>Response</h4>\n<dl>\n");
    for (Map.Entry<String, JsonNode> entry : operation.path("responses").properties()) {
      JsonNode response = resolved(entry.getValue());
      add(
          "<dt>%s: %s<dd>%s\n"
              .formatted(
                  entry.getKey(),
                  text(response.path("description")),
                  response.path("content").properties().stream()
                      .map(
                          content ->
                              "%s <i>%s</i>"
                                  .formatted(
                                      type(content.getValue().path("schema")), content.getKey()))
                      .collect(Collectors.joining(" or "))));
    }
    add("</dl></details>\n");
  }

  private void write(String name, JsonNode schema, JsonNode description) {
    add("<dt><code>%s</code> <i>%s</i><dd>%s\n".formatted(name, type(schema), text(description)));
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
  }

  private static String type(JsonNode schema) {
    if (schema.has("$ref")) {
      String reference = schema.path("$ref").asText();
      return "<a href=\"#%1$s\">%1$s</a>"
          .formatted(reference.substring(reference.lastIndexOf('/') + 1));
    }
    if (schema.has("oneOf")) {
      return type(schema.at("/oneOf/0")) + " or null";
    }
    JsonNode type = schema.path("type");
    String words =
        type.isArray()
            ? StreamSupport.stream(type.spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" or "))
            : type.asText("any");
    return schema.has("items") ? words + " of " + type(schema.path("items")) : words;
  }

  private void add(String text) {
    html.append(text);
  }

  /** Escapes a description for HTML and renders backticks as code. */
  private static String text(JsonNode node) {
    return node.asText()
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replaceAll("`([^`]*)`", "<code>$1</code>");
  }

  private static String hash(String style) {
    return Base64.getEncoder().encodeToString(Sha256.of(style));
  }
}
