package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyText;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.service.Decoding.Reading;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Search;
import io.tidemark.node.service.Search.Match;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SearchTest {

  @AutoClose private final RunningServer server;

  SearchTest() throws IOException {
    this.server = new RunningServer();
  }

  @Test
  void aDocumentComesWithItsNamespacePrincipalAndWholeEvents() throws Exception {
    Documents.Document document =
        new Documents.Document(
            "INV-7",
            OptionalLong.of(7),
            "order-1",
            "",
            "",
            "",
            DocumentDate.parse("2026-12-22").orElseThrow(),
            Documents.State.CANCELLED,
            Instant.EPOCH,
            "key:shop");
    String line = "{\"id\":\"c-1\",\"action\":\"document.cancelled\",\"number\":\"7\"}";
    server.node.found =
        new Search.Found(
            List.of(
                new Match.OfDocument(new NamespaceName("invoices"), document, null),
                new Match.OfId(null, new Reading.Random(Kind.UUID4))),
            List.of(new Events.Event("c-1", line)),
            false);

    JsonNode result = server.get("/v1/search?q=+order-1+").json();

    assertEquals(
        List.of("order-1", "false", "document", "invoices", "key:shop", "INV-7", "id", "uuid4"),
        Stream.of(
                "/query",
                "/complete",
                "/matches/0/type",
                "/matches/0/namespace",
                "/matches/0/by",
                "/matches/0/document/id",
                "/matches/1/type",
                "/matches/1/reading/kind")
            .map(path -> result.at(path).asText())
            .toList());
    assertEquals(line, result.at("/events/0").toString());
    assertEquals(
        "#/components/schemas/Event",
        Contract.DOCUMENT
            .at("/components/schemas/SearchResult/properties/events/items/$ref")
            .asText());
  }

  @Test
  void everyRoleMaySearchButOnlyOperatorsFindLoggedRequests() throws Exception {
    server.get("/v1/namespaces", "X-Request-Id", "search-test-1");
    for (Role role : Role.values()) {
      server.node.admission.make(
          role.word(), TenantId.DEFAULT, new Grants(List.of(new Grant(role))));
      RunningServer.Reply reply =
          server.get("/v1/search?q=%22search-test-1%22", "Authorization", "Bearer " + role.word());
      assertEquals(200, reply.status(), reply::body);
      assertEquals(
          role.permissions().contains(Permission.OPERATE) ? "/v1/namespaces" : "",
          reply.json().at("/matches/0/request/path").asText(),
          role::word);
    }
  }

  @Test
  void theTextStaysOutOfTheRecentRequests() throws Exception {
    server.get("/v1/search?q=ann-example", "X-Request-Id", "search-test-2");

    assertEquals(
        "/v1/search",
        ApiJson.MAPPER
            .readTree(server.get("/logs?request_id=search-test-2").body())
            .path("path")
            .asText());
  }

  @Test
  void aMissingOrOverlongTextIsRefused() throws Exception {
    for (String query : List.of("", "q=", "q=+", "q=" + "a".repeat(513), "q=a&namespace=A+B")) {
      assertProblem(server.get("/v1/search?" + query), 422, "request_invalid");
    }
  }

  @Test
  void aPastedKeyIsNotEchoed() throws Exception {
    String publicPart = KeyText.PREFIX + "8pw2mfk3q4t6dn7a_";
    RunningServer.Reply reply = server.get("/v1/search?q=" + publicPart + "a".repeat(32));

    assertEquals(publicPart + "(hidden)", reply.json().path("query").asText());
  }
}
