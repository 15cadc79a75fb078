package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.micronaut.context.ApplicationContext;
import io.micronaut.web.router.Router;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.request.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests the document itself. {@link Contract} checks the server against it. */
final class OpenApiTest extends SharedServer {

  /** The OpenAPI 3.1 schema, including its JSON Schema dialect. */
  private static final String OFFICIAL = "https://spec.openapis.org/oas/3.1/schema-base/2022-10-07";

  /** Keywords that make generated clients fail on a response from a later release. */
  private static final Set<String> BRITTLE =
      Set.of("enum", "const", "minimum", "maximum", "maxLength", "maxItems", "pattern");

  @Test
  void theDocumentIsValid() {
    SchemaRegistry schemas =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            registry ->
                registry.schemaIdResolvers(ids ->
                    ids.mapPrefix("https://spec.openapis.org", "classpath:spec.openapis.org")));
    assertEquals(
        List.of(),
        schemas
            .getSchema(SchemaLocation.of(OFFICIAL))
            .validate(Contract.DOCUMENT.toString(), InputFormat.JSON));
    for (JsonNode reference : Contract.DOCUMENT.findValues("$ref")) {
      assertFalse(
          Contract.DOCUMENT.at(reference.asString().substring(1)).isMissingNode(),
          reference::asString);
    }
  }

  /** The schema allows these to be missing, but linters such as Redocly's report them. */
  @Test
  void theDocumentHasAServerAndDescribesItsTags() {
    assertEquals("/", Contract.DOCUMENT.at("/servers/0/url").asString());
    for (JsonNode tag : Contract.DOCUMENT.path("tags")) {
      assertFalse(tag.path("description").asString().isEmpty(), tag::toString);
    }
  }

  /** A route that is missing here needs a {@code @Tag} on its resource. */
  @Test
  void everyRouteIsDescribed() {
    Set<String> described = new TreeSet<>();
    Contract.DOCUMENT
        .path("paths")
        .forEachEntry((path, methods) ->
            methods
                .propertyNames()
                .forEach(method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path)));
    assertEquals(routes(), described);
    List<String> ids = Contract.DOCUMENT.findValuesAsString("operationId");
    assertEquals(described.size(), Set.copyOf(ids).size(), ids::toString);
  }

  private static Set<String> routes() {
    try (ApplicationContext context = ApplicationContext.run()) {
      Set<String> routes =
          context
              .getBean(Router.class)
              .uriRoutes()
              .filter(route -> !route.getHttpMethodName().equals("HEAD"))
              .map(route ->
                  "%s %s"
                      .formatted(
                          route.getHttpMethodName(),
                          route.getUriMatchTemplate().toPathString().replace("{+", "{")))
              .collect(Collectors.toCollection(TreeSet::new));
      // These routes are handled before the router.
      routes.add("POST /generate");
      routes.add("POST /v1/generate");
      return routes;
    }
  }

  @Test
  void generatedClientsTolerateLaterReleases() {
    List<String> references = new ArrayList<>(List.of("#/components/schemas/Problem"));
    for (JsonNode responses : Contract.DOCUMENT.findValues("responses")) {
      references.addAll(responses.findValuesAsString("$ref"));
    }
    for (int i = 0; i < references.size(); i++) {
      String reference = references.get(i);
      JsonNode schema = Contract.DOCUMENT.at(reference.substring(1));
      schema.findValuesAsString("$ref").stream()
          .filter(part -> !references.contains(part))
          .forEach(references::add);
      if (reference.startsWith("#/components/schemas/")) {
        assertTrue(schema.path("additionalProperties").asBoolean(), reference);
        BRITTLE.forEach(word -> assertEquals(List.of(), schema.findValues(word), reference));
      }
    }
    assertTrue(references.size() > 50, references::toString);
  }

  /** Some C# clients send nullable and boolean fields even if they are unset. */
  @Test
  void generatedClientsSendNoUnsetFieldThatChangesARule() {
    List<String> alwaysSent =
        Stream.of("NamespaceRule", "SnowflakeLayout")
            .map(name -> Contract.DOCUMENT.at("/components/schemas/" + name + "/properties"))
            .flatMap(JsonNode::propertyStream)
            .filter(field ->
                field.getValue().findValues("type").toString().matches(".*(null|boolean).*"))
            .map(field -> field.getKey())
            .toList();
    assertEquals(List.of("never_issued", "preset"), alwaysSent);
  }

  /** The generator ends a summary at the first dot, even within a sentence. */
  @Test
  void noSummaryBreaksOff() {
    for (JsonNode operation : Contract.DOCUMENT.findParents("operationId")) {
      String summary = operation.path("summary").asString();
      assertEquals(summary.strip(), summary);
      assertFalse(operation.path("description").asString().matches("(?s)[a-z0-9].*"), summary);
    }
  }

  @Test
  void statesAndCodesAreExtensibleEnums() {
    JsonNode schemas = Contract.DOCUMENT.at("/components/schemas");
    for (JsonNode state : schemas.findValues("state")) {
      assertTrue(state.path("x-extensible-enum").size() > 1, state::toString);
    }
    JsonNode codes = schemas.at("/Problem/properties/code/x-extensible-enum");
    assertEquals(
        Stream.of(Problem.Code.values()).map(Problem.Code::word).toList(),
        codes.valueStream().map(JsonNode::asString).toList());
    assertEquals(codes, schemas.at("/ProblemCode/enum"));
    assertEquals("open", schemas.at("/TransactionState/enum/0").asString());
    assertEquals("TRANSACTION_OPEN", schemas.at("/TransactionState/x-enum-varnames/0").asString());
  }

  /** A generated client would otherwise return the whole body as a string. */
  @Test
  void jsonIsTheFirstMediaTypeOfEveryRequestAndResponse() {
    List<String> withAlternatives = new ArrayList<>();
    for (JsonNode operation : Contract.DOCUMENT.findParents("operationId")) {
      String id = operation.path("operationId").asString();
      for (JsonNode content : operation.findValues("content")) {
        if (content.size() > 1 && content.has("application/json")) {
          assertEquals("application/json", content.propertyNames().iterator().next(), id);
          withAlternatives.add(id);
        }
      }
    }
    assertTrue(
        withAlternatives.containsAll(List.of("generateIds", "generateIdsV1", "listDocuments")),
        withAlternatives::toString);
  }

  @Test
  void pageLimitsMatchTheServer() throws Exception {
    createNamespace("invoices", GAPLESS);
    String root = createRootKey();
    int limited = 0;
    for (var path : Contract.DOCUMENT.path("paths").properties()) {
      for (JsonNode parameter : path.getValue().at("/get/parameters")) {
        if (parameter.path("name").asString().equals("limit")) {
          limited++;
          int max = parameter.at("/schema/maximum").asInt();
          String target = path.getKey().replaceAll("\\{\\w+}", "invoices") + "?limit=";
          assertEquals(200, server.get(target + max, "X-API-Key", root).status(), target);
          assertProblem(server.get(target + (max + 1), "X-API-Key", root), 422, "request_invalid");
        }
      }
    }
    assertTrue(limited > 5);
  }

  @Test
  void theReferencePageLoadsOnlyFilesOfThisNode() throws Exception {
    Reply page = server.get("/docs", "Accept", "text/html,*/*;q=0.8");
    assertEquals("text/html; charset=utf-8", page.header("Content-Type"));
    assertTrue(page.header("Content-Security-Policy").startsWith("default-src 'none'"));
    List<String> files =
        Pattern.compile("\"(/docs/assets/.+?)\"")
            .matcher(page.body())
            .results()
            .map(link -> link.group(1))
            .toList();
    assertEquals(3, files.size());
    for (String file : files) {
      assertEquals(200, server.get(file).status(), file);
    }
  }
}
