package io.tidemark.http.openapi;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.edge.QueryCheck;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.BooleanText;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Decides which query parameters each route rejects, based on the OpenAPI operations.
 *
 * <p>A route accepts the parameters that it declares. It rejects its own body fields, the
 * parameters and body fields of related routes, and near misses of its own names. A write also
 * rejects every request for a dry run that it would not honour. Other names are ignored, because
 * proxies and cache busters add them. So is a near miss or a dry-run option that would change
 * nothing if it were honoured. Probes, metrics and the API reference ignore all names.
 */
@Singleton
public final class QueryParameters implements QueryCheck {

  /** The one route that also takes its body fields in the query. */
  public static final String GENERATE = "POST /generate";

  private static final String TENANT = "tenant";
  private static final String DRY_RUN = "dry_run";
  private static final int FAULTS_MAX = 128;
  private static final Pattern FIELD =
      Pattern.compile("(?<![\\w-])([\\w-]++)[\"']?\\s*+[:=](?=\\s*+[\"']?(\\w*+))");

  /** Filters and paging, which a caller may expect of any read. */
  private static final List<String> OF_READS =
      List.of("limit", "page_token", "after", "since", "namespace", "state", "wait");

  /** Lists that ignore {@code limit}, which the CLI sends with every list request. */
  private static final Set<String> UNPAGED =
      Set.of("GET /v1/tenants", "GET /v1/token-issuers", "GET /v1/destinations");

  /** These change nothing, so they may ignore a request for a dry run. */
  private static final Set<String> READING_POSTS =
      Set.of(
          "POST /v1/access/check",
          "POST /v1/ids/decode",
          "POST /v1/namespaces/{name}/preview",
          "POST /v1/namespaces/{name}/series/read",
          "POST /v1/namespaces/{name}/documents/reconcile");

  @Override
  public void check(String route, Map<String, List<String>> query, byte[] body) {
    Rules rules = Table.RULES.get(route);
    if (rules == null) {
      return;
    }
    List<FieldFault> faults = new ArrayList<>();
    Sent sent = new Sent(query, body);
    for (String name : query.keySet()) {
      String refusal = rules.refusal(name, sent);
      if (refusal != null && faults.size() < FAULTS_MAX) {
        faults.add(new FieldFault(name, refusal));
      }
    }
    if (!faults.isEmpty()) {
      faults.sort(Comparator.comparing(FieldFault::field));
      throw HttpProblems.invalid(faults);
    }
  }

  @Override
  public void checkIgnoredBody(String route, byte[] body) {
    Rules rules = Table.RULES.get(route);
    if (rules == null || rules.dryRunRefusal() == null) {
      return;
    }
    // Not parsed, because such a body can be JSON, a form or anything else.
    int length = Math.min(body.length, ServerLimits.REQUEST_LINE_BYTES_MAX);
    Matcher names = FIELD.matcher(new String(body, 0, length, StandardCharsets.UTF_8));
    while (names.find()) {
      Spelling typed = Spelling.of(names.group(1));
      if (typed.meansDryRun() && !declinesDryRun(typed, names.group(2))) {
        throw HttpProblems.invalid(
            names.group(1),
            rules.accepted().contains(DRY_RUN)
                ? "must be sent in the query, as dry_run=true"
                : rules.dryRunRefusal());
      }
    }
  }

  private static boolean declinesDryRun(Spelling name, String value) {
    return name.negatesDryRun() != QueryCheck.isOff(value);
  }

  /** A request, whose body is parsed only if a refusal depends on it. */
  private static final class Sent {
    private final Map<String, List<String>> query;
    private final byte[] body;
    private @Nullable JsonNode fields;

    Sent(Map<String, List<String>> query, byte[] body) {
      this.query = query;
      this.body = body;
    }

    List<String> values(String name) {
      return query.getOrDefault(name, List.of());
    }

    boolean has(Known known) {
      return query.containsKey(known.name())
          || (known.inBody() && fields().hasNonNull(known.name()));
    }

    JsonNode fields() {
      if (fields == null) {
        try {
          fields = ApiJson.MAPPER.readTree(body);
        } catch (JacksonException e) {
          fields = MissingNode.getInstance();
        }
      }
      return fields;
    }
  }

  /**
   * A parameter or body field of a route.
   *
   * @param defaultValue empty unless it is a parameter that declares one
   * @param advice the message for a near miss
   */
  private record Known(
      String name, Spelling spelling, boolean inBody, String defaultValue, String advice) {

    boolean isDefault(String value) {
      // A flag without a value is meant to be on.
      return defaultValue.equals("false")
          ? QueryCheck.isOff(value)
          : (value.isEmpty() || value.equals(defaultValue));
    }
  }

  /**
   * What one route accepts in its query.
   *
   * @param refused the messages for exact names
   * @param dryRunRefusal the message for any other request for a dry run; null for a read
   */
  private record Rules(
      Set<String> accepted,
      Map<String, String> refused,
      List<Known> known,
      @Nullable String dryRunRefusal) {

    /** Returns why a name is refused, or null if it is accepted or ignored. */
    @Nullable String refusal(String name, Sent sent) {
      if (accepted.contains(name)) {
        return null;
      }
      Spelling typed = Spelling.of(name);
      if (dryRunRefusal != null && typed.meansDryRun()) {
        return agreesOnDryRun(name, typed, sent) ? null : dryRunRefusal;
      }
      // Frameworks mark their own parameters with an underscore, as in _format and _token.
      if (refused.containsKey(name) || name.startsWith("_")) {
        return refused.get(name);
      }
      for (Known meant : known) {
        if (typed.resembles(meant.spelling())
            && !sent.values(name).stream().allMatch(meant::isDefault)
            && !sent.has(meant)) {
          return meant.advice();
        }
      }
      return null;
    }

    /** Returns whether the route does what an ignored dry-run option asks for. */
    private boolean agreesOnDryRun(String name, Spelling typed, Sent sent) {
      boolean isDryRun =
          accepted.contains(DRY_RUN)
              ? sent.values(DRY_RUN).stream()
                  .map(BooleanText::isTrue)
                  .toList()
                  .equals(List.of(true))
              : (known.stream().anyMatch(each -> each.name().equals(DRY_RUN))
                  && sent.fields().path(DRY_RUN).booleanValue(false));
      return sent.values(name).stream().allMatch(value -> declinesDryRun(typed, value) != isDryRun);
    }
  }

  /** Built on first use, so that it doesn't delay a node's start. */
  private static final class Table {

    /** The tags whose routes are all related. */
    private static final Set<String> ISSUING = Set.of("IDs", "Namespaces", "Transactions");

    private static final String ISSUING_GROUP = "Issuing";

    /**
     * The names that a group of related routes gained after its first release. Its other routes
     * have always ignored them. {@code ReleasedRoutesTest} finds those that are missing here.
     */
    private static final Map<String, Set<String>> LATER_NAMES =
        Map.of(
            ISSUING_GROUP,
            Set.of(
                "closed_through",
                "overwrite",
                "immediate_retention",
                "spelling",
                "deleted",
                "ending",
                "if_absent",
                "include_names",
                "nothing_else_issued",
                "replace",
                "planned_tenant"),
            "Events",
            Set.of("include_ids"),
            "Files",
            Set.of("overwrite"),
            "Cluster",
            Set.of("step_limit", "time", "pattern", "skip_bound", "second_spellings", "by"),
            "Node",
            Set.of("slow"),
            "Access",
            Set.of(
                "claims",
                "search",
                "state",
                "to",
                "page_size",
                "include_deleted",
                "replace",
                "planned_tenant",
                "planned_namespaces"));

    static final Map<String, Rules> RULES = build();

    /** The names of a route. Each query parameter maps to its default value, or to "". */
    private record Names(
        String route, String group, Map<String, String> queryParameters, List<String> bodyFields) {}

    private static Map<String, Rules> build() {
      GeneratedDocument document = GeneratedDocument.read();
      Map<String, List<Names>> groups = new HashMap<>();
      for (GeneratedDocument.Operation operation : document.operations()) {
        Names names = names(document, operation);
        groups.computeIfAbsent(names.group(), _ -> new ArrayList<>()).add(names);
      }
      Map<String, Rules> table = new HashMap<>();
      for (List<Names> related : groups.values()) {
        for (Names call : related) {
          String route = call.route();
          if (route.contains(" /v1/") || route.equals(GENERATE) || route.equals("GET /logs")) {
            table.put(route, rulesOf(call, related));
          }
        }
      }
      return Map.copyOf(table);
    }

    private static Names names(GeneratedDocument document, GeneratedDocument.Operation operation) {
      String tag = operation.json().at("/tags/0").asString();
      return new Names(
          operation.route(),
          ISSUING.contains(tag) ? ISSUING_GROUP : tag,
          operation
              .json()
              .path("parameters")
              .valueStream()
              .filter(parameter -> parameter.path("in").asString().equals("query"))
              .collect(
                  Collectors.toMap(
                      parameter -> parameter.path("name").asString(),
                      parameter -> parameter.at("/schema/default").asString(),
                      (first, _) -> first,
                      LinkedHashMap::new)),
          document
              .bodySchema(operation)
              .path("properties")
              .propertyStream()
              .map(Map.Entry::getKey)
              .toList());
    }

    private static Rules rulesOf(Names call, List<Names> related) {
      Set<String> accepted = new LinkedHashSet<>(call.queryParameters().keySet());
      accepted.add(TENANT); // The permission check honours it.
      if (call.route().equals(GENERATE)) {
        accepted.addAll(call.bodyFields());
      }
      List<Known> known =
          Stream.concat(accepted.stream(), call.bodyFields().stream())
              .distinct()
              .map(name ->
                  new Known(
                      name,
                      Spelling.of(name),
                      call.bodyFields().contains(name),
                      call.queryParameters().getOrDefault(name, ""),
                      advice(name, accepted)))
              .toList();
      return new Rules(
          Set.copyOf(accepted), refusedBy(call, related), known, dryRunRefusal(call, accepted));
    }

    private static String advice(String meant, Set<String> accepted) {
      return accepted.contains(meant)
          ? "is not a query parameter; did you mean %s?".formatted(meant)
          : "is not a query parameter; send %s in the JSON body".formatted(meant);
    }

    private static @Nullable String dryRunRefusal(Names call, Set<String> accepted) {
      if (call.route().startsWith("GET ") || READING_POSTS.contains(call.route())) {
        return null;
      }
      return accepted.contains(DRY_RUN) || call.bodyFields().contains(DRY_RUN)
          ? advice(DRY_RUN, accepted)
          : "is not supported by %s, which has no dry run; nothing was changed"
              .formatted(call.route());
    }

    private static Map<String, String> refusedBy(Names call, List<Names> related) {
      String unsupported = "is not supported by %s; remove it".formatted(call.route());
      Map<String, String> refused = new HashMap<>();
      for (String name : call.bodyFields()) {
        refused.put(name, "must be sent in the JSON body, not in the query");
      }
      for (Names other : related) {
        String reason = "%s (it belongs to %s)".formatted(unsupported, other.route());
        Stream.concat(other.queryParameters().keySet().stream(), other.bodyFields().stream())
            .filter(name -> !LATER_NAMES.getOrDefault(call.group(), Set.of()).contains(name))
            .forEach(name -> refused.putIfAbsent(name, reason));
      }
      if (call.route().startsWith("GET ")) {
        OF_READS.forEach(name -> refused.putIfAbsent(name, unsupported));
      }
      if (call.route().equals(GENERATE)) {
        refused.remove("limit"); // Released clients may send it; they get fewer IDs than that.
      }
      if (UNPAGED.contains(call.route())) {
        refused.remove("limit");
      }
      refused.remove(DRY_RUN); // A read may ignore it, and a write decides by its value.
      // Released clients may tag their requests with these.
      refused.remove("from");
      refused.remove("order");
      return Map.copyOf(refused);
    }
  }
}
