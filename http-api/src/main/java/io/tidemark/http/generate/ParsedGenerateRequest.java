package io.tidemark.http.generate;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.series.SeriesNames;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.DocumentChecks;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.TargetText;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.openapi.QueryParameters;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code /generate} request, with the response format that it selects.
 *
 * @param counted whether a count was given, even a count of 1
 * @param plain whether to return the IDs as lines of text
 */
record ParsedGenerateRequest(IssueRequest request, boolean counted, boolean plain) {

  private static final IssueRequest DEFAULT =
      new IssueRequest(RequestContexts.ANYONE, new Source.OfNamespace(NamespaceName.DEFAULT), 1);

  private static final ParsedGenerateRequest EMPTY =
      new ParsedGenerateRequest(DEFAULT, false, false);
  private static final ParsedGenerateRequest EMPTY_PLAIN =
      new ParsedGenerateRequest(DEFAULT, false, true);

  private static final String TENANT = "tenant";

  private static final List<String> FIELDS =
      List.of(
          "namespace",
          "format",
          "date",
          "series",
          "ref",
          "count",
          "corrects",
          "corrects_namespace");
  private static final QueryParameters QUERY_CHECK = new QueryParameters();

  /** An alias for the default kind. */
  private static final String ALIAS_OF_UUID7 = "uuid";

  int count() {
    return request.count();
  }

  /** Returns the request that an empty body stands for. */
  static ParsedGenerateRequest empty(RequestContext context, boolean plain) {
    return (plain ? EMPTY_PLAIN : EMPTY).withContext(context);
  }

  /**
   * Parses the body and the query parameters that stand for body fields.
   *
   * @param query still URL-encoded; empty if there is none
   */
  static ParsedGenerateRequest read(
      RequestContext context, String query, byte[] body, boolean plain) {
    JsonFields fields = Requests.fields(body);
    if (!query.isEmpty()) {
      addParameters(fields, query, body);
    }
    boolean both = fields.has("namespace") && fields.has("format");
    Optional<NamespaceName> namespace = Requests.namespaceField(fields);
    Optional<Kind> kind = fields.text("format").flatMap(format -> kind(fields, format));
    if (both) {
      fields.addError("format", "can't be given together with namespace, whose rule has a kind");
    }
    OptionalLong count = fields.integer("count", 1, IssueRequest.COUNT_MAX);
    DocumentDate date = date(fields, kind.isPresent());
    boolean listed = fields.isArray("series");
    List<String> series = series(fields, kind.isPresent());
    if (listed && count.isPresent()) {
      fields.addError(
          "count",
          "is not for a list of series, which gets one ID for each name; repeat a name instead");
    }
    Idempotency ref = ref(fields, kind.isPresent(), count);
    String corrects = fields.text("corrects").orElse(null);
    String correctsNamespace = fields.text("corrects_namespace").orElse(null);
    if (corrects != null && kind.isPresent()) {
      fields.addError("corrects", "is only for a namespace, not for a format");
    } else {
      DocumentChecks.checkCorrects(fields, corrects, correctsNamespace);
    }
    Requests.check(fields);
    Outcome.Rejected invalid = listed || !series.isEmpty() ? SeriesNames.refusal(series) : null;
    if (invalid != null) {
      throw ProblemException.of(invalid);
    }
    NamespaceName name = namespace.orElse(NamespaceName.DEFAULT);
    if (listed) {
      if (ref != null || date != null || corrects != null) {
        throw ProblemException.refused(
            Problem.Code.WRONG_KIND,
            "a list of series can't have a ref, a date or corrects; send an Idempotency-Key to make"
                + " a retry safe");
      }
      return new ParsedGenerateRequest(
          IssueRequest.ofSeries(context, name, series, 1), true, plain);
    }
    DocumentId target = DocumentChecks.corrected(corrects, correctsNamespace, name);
    Source source = kind.isPresent() ? new Source.OfKind(kind.get()) : new Source.OfNamespace(name);
    return new ParsedGenerateRequest(
        new IssueRequest(
            context,
            source,
            (int) count.orElse(1),
            date,
            ref,
            series.isEmpty() ? "" : series.getFirst(),
            target),
        count.isPresent(),
        plain);
  }

  /** Parses the document reference, or returns null if there is none. */
  private static @Nullable Idempotency ref(JsonFields fields, boolean ofKind, OptionalLong count) {
    Optional<String> given = fields.text("ref");
    if (given.isEmpty()) {
      return null;
    }
    if (given.get().isEmpty() || given.get().length() > Idempotency.LENGTH_MAX) {
      fields.addError("ref", "must have 1 to %d characters".formatted(Idempotency.LENGTH_MAX));
    } else if (ofKind) {
      fields.addError(
          "ref",
          "needs a namespace, in which it is unique; instead of format, create a namespace of that"
              + " kind (PUT /v1/namespaces/{name}) and send its name, or send neither for a"
              + " UUIDv7");
    } else if (count.orElse(1) != 1) {
      fields.addError("count", "must be 1 with ref: a document has one number");
    }
    return new Idempotency.ByRef(given.get());
  }

  /** Returns a copy with the given idempotency key. */
  ParsedGenerateRequest withIdempotency(Idempotency name) {
    return new ParsedGenerateRequest(request.withIdempotency(name), counted, plain);
  }

  /** Returns the tenant named in the query, or null if there is none. */
  static @Nullable TenantId tenant(String query) {
    if (!query.contains(TENANT)) {
      return null;
    }
    List<String> values = parameters(query).getOrDefault(TENANT, List.of());
    if (values.size() > 1) {
      throw HttpProblems.invalid(TENANT, "is given more than once in the query");
    }
    return values.isEmpty() ? null : Requests.tenant(TENANT, values.getFirst());
  }

  /** Returns a copy with another caller. */
  ParsedGenerateRequest withContext(RequestContext context) {
    return new ParsedGenerateRequest(request.withContext(context), counted, plain);
  }

  /** Parses the document date, or returns null if there is none. */
  private static @Nullable DocumentDate date(JsonFields fields, boolean ofKind) {
    Optional<String> given = fields.text("date");
    Optional<DocumentDate> date = given.flatMap(DocumentDate::parse);
    if (date.isEmpty()) {
      DocumentChecks.checkDate(fields, given.orElse(null));
    } else if (ofKind) {
      fields.addError("date", "is only for a namespace, not for a format");
    }
    return date.orElse(null);
  }

  /** Parses one series or a list. The namespace decides which names are valid. */
  private static List<String> series(JsonFields fields, boolean ofKind) {
    if (ofKind && fields.has("series")) {
      fields.addError("series", "is only for a namespace, not for a format");
    }
    return fields.isArray("series")
        ? fields.strings("series")
        : fields.text("series").stream().toList();
  }

  /** Adds the query parameters that stand for body fields, and rejects misleading ones. */
  private static void addParameters(JsonFields fields, String query, byte[] body) {
    Map<String, List<String>> parameters = parameters(query);
    if (!FIELDS.containsAll(parameters.keySet())) {
      QUERY_CHECK.check(QueryParameters.GENERATE, parameters, body);
    }
    for (String name : FIELDS) {
      List<String> values = parameters.getOrDefault(name, List.of());
      if (values.size() > 1) {
        fields.addError(name, "is given more than once in the query");
      } else if (!values.isEmpty() && name.equals("count")) {
        fields.addNumber(name, values.getFirst());
      } else if (!values.isEmpty()) {
        fields.addText(name, values.getFirst());
      }
    }
  }

  private static Map<String, List<String>> parameters(String query) {
    TargetText.requireUtf8(query);
    return QueryStringDecoder.builder()
        .hasPath(false)
        .semicolonIsNormalChar(true)
        .maxParams(ServerLimits.REQUEST_LINE_BYTES_MAX)
        .build(query)
        .parameters();
  }

  private static Optional<Kind> kind(JsonFields fields, String format) {
    Optional<Kind> named =
        format.equals(ALIAS_OF_UUID7) ? Optional.of(Kind.UUID7) : ApiNames.find(Kind.class, format);
    Optional<Kind> kind = named.filter(Kind::isBuiltIn);
    if (kind.isEmpty()) {
      fields.addError(
          "format",
          named.isPresent()
              ? "must not be %s: such IDs come from a namespace of that kind".formatted(format)
              : "must be one of uuid (for uuid7), " + builtIn());
    }
    return kind;
  }

  private static String builtIn() {
    return Arrays.stream(Kind.values())
        .filter(Kind::isBuiltIn)
        .map(ApiNames::of)
        .collect(Collectors.joining(", "));
  }
}
