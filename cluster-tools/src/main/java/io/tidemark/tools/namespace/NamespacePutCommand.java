package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a namespace or changes its rule. */
@Command(
    name = "put",
    description = "Create a namespace, or replace its rule with the given fields.",
    footer = {
      "",
      "Fields (defaults in parentheses):",
      "  kind            uuid7 (default), uuid4, ulid, typeid, ksuid, nanoid,",
      "                  objectid, snowflake, snowflake53, timestamp or sequence",
      "  description     Free text, up to 256 characters",
      "  labels          A JSON object with up to 32 string values",
      "  retention       How long documents are kept, such as 10y (for ever)",
      "  closed_through  The last day of the closed books",
      "  rendering       For uuid7 and uuid4: canonical (default), no_dashes,",
      "                  upper_case, base58 or urn",
      "  prefix          Required for typeid: up to 63 characters of a-z and _",
      "  layout          For snowflake and snowflake53: a JSON object with a preset",
      "                  or with the epoch and bit widths",
      "  workers         For snowflakes: the worker numbers to use, such as 512-1023",
      "",
      "Fields for kind=sequence:",
      "  mode            range (default), monotonic or gapless",
      "  start           The first value (1)",
      "  step            The increment (1)",
      "  max             The last value, inclusive (at most 2^63 - 1 - 10^9)",
      "  range_size_min  The fewest values a busy node reserves at once (100)",
      "  range_size_max  The most values a node reserves at once (10000000)",
      "  template        The ID format, such as INV-{seq:6} (a decimal number)",
      "  reset           When values restart: none (default), hourly, daily, weekly,",
      "                  monthly, quarterly or yearly",
      "  zone            The IANA time zone of the periods (UTC)",
      "  year_starts     The month and day on which years begin (01-01)",
      "  late            How long a period stays open after its end, such as 5d",
      "  early           How long before its start a period opens, such as 10d",
      "  chronological   With :=true, refuses a date before the last document's",
      "  series_counter  For a template with {series}: separate (default) gives each",
      "                  series its own counter, shared gives them one together.",
      "                  Without a template: unprinted gives each series bare numbers",
      "",
      "If omitted, start, max, max_length, allowed_series, chronological, workers and",
      "closed_through stay, also after a deletion. FIELD:=null clears all but the last.",
      "Other fields take their defaults; 'tidemark namespace set' changes single ones.",
      "Once IDs may have been issued, the fields that determine their text are immutable,",
      "except that a template may change if it can't repeat an old ID, as by widening.",
      "",
      "Examples:",
      "  tidemark namespace put orders kind=sequence start=1000",
      "  tidemark namespace put invoices kind=sequence mode=gapless reset=yearly \\",
      "    'template={date:yyyy}-{seq:6}' zone=Europe/Berlin late=31d early=10d",
      "  tidemark namespace put chat kind=sequence series_counter=unprinted",
      "  tidemark namespace put users kind=typeid prefix=user",
      "  tidemark namespace put tweets kind=snowflake layout:='{\"preset\":\"twitter\"}'",
      "  tidemark namespace put tickets kind=ulid description='support tickets'"
          + " labels:='{\"team\":\"a\"}'",
      "  tidemark namespace put orders kind=sequence start=1000 max=9999 --generation 1"
    })
final class NamespacePutCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private RuleOptions options;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "FIELD",
      description = "FIELD=TEXT for a string, or FIELD:=JSON for any other value.")
  private List<String> fields = List.of();

  @Option(
      names = "--never-issued",
      description =
          "After a restore, confirm that the old cluster never issued IDs under this name,"
              + " so that the sequence begins at its start value.")
  private boolean neverIssued;

  @ArgGroup private @Nullable Condition condition;

  /** The precondition of the change. */
  private static final class Condition {
    @Option(
        names = "--create-only",
        description = "Create only; exit with code 6 if the namespace exists.")
    private boolean createOnly;

    @Option(
        names = "--generation",
        paramLabel = "N",
        description =
            "Apply only if the namespace is at this generation; otherwise exit with code 6.")
    private @Nullable Long generation;
  }

  @Override
  public Integer call() {
    String rule;
    try {
      rule = RuleFields.json(neverIssued ? withNeverIssued(fields) : fields);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
    ApiCall call = ApiCall.rawMutation("PUT", options.pathOf(name), rule);
    Condition given = condition;
    if (given != null && given.generation != null) {
      call = call.withHeader("If-Match", "\"%d\"".formatted(given.generation));
    } else if (given != null && given.createOnly) {
      call = call.withHeader("If-None-Match", "*");
    }
    return Fields.printWithWarnings(spec, client, client.call(call));
  }

  private static List<String> withNeverIssued(List<String> fields) {
    return Stream.concat(fields.stream(), Stream.of("never_issued:=true")).toList();
  }
}
