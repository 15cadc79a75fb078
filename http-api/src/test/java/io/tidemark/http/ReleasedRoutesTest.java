package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.tidemark.http.openapi.QueryParameters;
import io.tidemark.node.service.request.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Compares the routes with those of each release, which {@code packaging/record-routes} wrote. */
@Isolated
final class ReleasedRoutesTest {

  private static final Set<String> ISSUING = Set.of("IDs", "Namespaces", "Transactions");

  /** Every release refuses these on a read that doesn't declare them. */
  private static final Set<String> OF_READS =
      Set.of("limit", "page_token", "after", "since", "namespace", "state", "wait");

  /** Names of one route that are refused on another, as a misspelling of one of its own. */
  private static final Set<String> NEAR_MISSES =
      Set.of("limits", "replace", "replaces", "transaction", "transactions");

  private record Route(String name, String tag, Set<String> parameters, Set<String> fields) {
    boolean isRelatedTo(Route other) {
      return tag.equals(other.tag) || (ISSUING.contains(tag) && ISSUING.contains(other.tag));
    }

    Stream<String> names() {
      return Stream.concat(parameters.stream(), fields.stream());
    }
  }

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/released"))) {
      return files.filter(file -> file.getFileName().toString().startsWith("routes-")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void everyRouteKeepsItsParametersAndFields(Path release) throws IOException {
    Map<String, Route> current = current();
    for (Route released : read(release)) {
      Route route = current.get(released.name());
      assertNotNull(route, released.name());
      assertEquals(Set.of(), without(released.parameters(), route.parameters()), route.name());
      assertEquals(Set.of(), without(released.fields(), route.fields()), route.name());
      assertEquals(List.of(), refused(route, released.parameters()));
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void noRouteRefusesANameThatItIgnored(Path release) throws IOException {
    Map<String, Route> current = current();
    List<Route> routes = read(release);
    List<String> refusals = new ArrayList<>();
    for (Route released : routes) {
      Set<String> ignored = new TreeSet<>();
      current.values().stream().flatMap(Route::names).forEach(ignored::add);
      routes.stream().filter(released::isRelatedTo).flatMap(Route::names).forEach(ignored::remove);
      if (released.name().startsWith("GET ")) {
        ignored.removeAll(OF_READS);
      }
      // Ignoring a dry run, a near miss or a route's own field would give the caller a wrong
      // result.
      ignored.remove("dry_run");
      ignored.removeAll(NEAR_MISSES);
      ignored.removeAll(current.getOrDefault(released.name(), released).fields());
      refusals.addAll(refused(released, ignored));
    }
    assertEquals(List.of(), refusals);
  }

  private static List<String> refused(Route route, Set<String> names) {
    List<String> refusals = new ArrayList<>();
    for (String name : names) {
      try {
        new QueryParameters().check(route.name(), Map.of(name, List.of("x")), new byte[0]);
      } catch (ProblemException e) {
        refusals.add(route.name() + ": " + e.problem().detail());
      }
    }
    return refusals;
  }

  private static List<Route> read(Path release) throws IOException {
    return Files.readAllLines(release).stream()
        .map(line -> line.split("\t", -1))
        .map(cells -> new Route(cells[0], cells[1], words(cells[2]), words(cells[3])))
        .toList();
  }

  private static Set<String> words(String text) {
    return text.isEmpty() ? Set.of() : Set.of(text.split(" ", -1));
  }

  private static Set<String> without(Set<String> names, Set<String> others) {
    Set<String> rest = new TreeSet<>(names);
    rest.removeAll(others);
    return rest;
  }

  private static Map<String, Route> current() {
    Map<String, Route> routes = new HashMap<>();
    for (Map.Entry<String, JsonNode> path : Contract.DOCUMENT.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        String name = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
        JsonNode operation = method.getValue();
        routes.put(
            name,
            new Route(
                name,
                operation.at("/tags/0").asString(),
                new HashSet<>(QueryParametersTest.parameters(operation)),
                new HashSet<>(QueryParametersTest.fields(operation))));
      }
    }
    return routes;
  }
}
