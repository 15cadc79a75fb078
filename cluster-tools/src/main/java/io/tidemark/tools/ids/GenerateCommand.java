package io.tidemark.tools.ids;

import io.tidemark.access.ApiKeyText;
import io.tidemark.http.api.id.GenerateRequest;
import io.tidemark.http.api.id.GeneratedIds;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ClientOptions.Output;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Generates IDs. */
@Command(
    name = "generate",
    description = "Generate IDs and print one per line.",
    footer = {
      "",
      "Examples:",
      "  tidemark generate",
      "  tidemark generate -n 1000 --format ulid",
      "  tidemark generate --namespace orders -o json",
      "  tidemark generate --namespace invoices --date 2026-11-30",
      "  tidemark generate --namespace invoices --ref order-8812",
      "  tidemark generate --namespace invoices --series berlin --ref order-8813",
      "  tidemark generate --namespace chat --series room:7 --series room:8 --key message-1",
      "  tidemark generate --namespace invoices --ref refund-17 --corrects INV-2026-0031"
    })
public final class GenerateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private CorrectsOptions corrects;

  @Option(
      names = {"-n", "--count"},
      paramLabel = "COUNT",
      description = "The number of IDs, 1 to " + IssueRequest.COUNT_MAX + " (default: 1).")
  private @Nullable Integer count;

  @Option(names = "--namespace", paramLabel = "NAME", description = "The namespace to issue from.")
  private @Nullable String namespace;

  @Option(
      names = "--date",
      paramLabel = "DAY",
      description =
          "The document date. The number comes from that date's period, which must be open.")
  private @Nullable String date;

  @Option(
      names = "--series",
      paramLabel = "TEXT",
      description =
          "The customer or branch that the template prints as {series}, or an unprinted series."
              + " Repeat the option to get one number from each of up to 1,000 unprinted series."
              + " Without --key, a retry can skip numbers.")
  private List<String> series = List.of();

  @Option(
      names = "--ref",
      paramLabel = "TEXT",
      description = "A document reference. The same ref always gets the same ID.")
  private @Nullable String ref;

  @Option(
      names = "--key",
      paramLabel = "TEXT",
      description =
          "An idempotency key, not an API key. Repeating the request within a day returns the"
              + " same IDs.")
  private @Nullable String key;

  @Option(
      names = "--format",
      paramLabel = "KIND",
      description =
          "A kind instead of a namespace: uuid7, uuid4, ulid, snowflake, snowflake53, ksuid, nanoid"
              + " or objectid (default: namespace 'default').")
  private @Nullable String format;

  @Override
  public Integer call() {
    Integer requested = count;
    if (requested != null && (requested < 1 || requested > IssueRequest.COUNT_MAX)) {
      throw new ParameterException(
          spec.commandLine(),
          "-n %d is not within 1 to %d".formatted(requested, IssueRequest.COUNT_MAX));
    }
    if (namespace != null && format != null) {
      throw new ParameterException(
          spec.commandLine(), "--namespace and --format exclude each other: give one");
    }
    if (series.size() > 1 && requested != null) {
      throw new ParameterException(
          spec.commandLine(),
          "-n is only for one series; repeat a --series to get more of its numbers");
    }
    if (key != null && key.strip().matches(ApiKeyText.REGEX)) {
      throw new ParameterException(
          spec.commandLine(),
          "--key takes an idempotency key, so an API key there would get the same IDs for a day;"
              + " supply the API key with --api-key-file FILE or TIDEMARK_API_KEY");
    }
    boolean json = client.output() == Output.JSON;

    // The plain text format has no room for a document's state, or for warnings.
    boolean plain = !json && ref == null && series.isEmpty() && date == null && key == null;
    // A retry only burns IDs, which is harmless.
    ApiCall call =
        new ApiCall(
            "POST", "/v1/generate", body(), plain ? "text/plain" : "application/json", true);
    ApiResult result = client.call(key == null ? call : call.withHeader("Idempotency-Key", key));
    if (plain || !(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return CommandOutput.print(spec, result);
    }
    GeneratedIds generated = response.as(GeneratedIds.class);
    if (json) {
      CommandOutput.print(spec, response.text());
    } else {
      printDocument(generated);
    }
    return generated.state() == null
        ? ExitCode.OK.code()
        : CommandOutput.fail(
            spec,
            Failure.of(
                ExitCode.CONFLICT,
                "the document is %s; use another --ref or --key for a new ID"
                    .formatted(generated.state())));
  }

  private String body() {
    String only = series.size() == 1 ? series.getFirst() : null;
    ObjectNode body =
        ApiCall.fields(
            new GenerateRequest(
                namespace, format, ref, date, only, count, corrects.id(), corrects.namespace()));
    if (series.size() > 1) {
      series.forEach(body.putArray("series")::add);
    }
    return body.toString();
  }

  private void printDocument(GeneratedIds generated) {
    List<String> ids = generated.ids();
    CommandOutput.print(
        spec, ids == null ? Objects.requireNonNull(generated.id()) : String.join("\n", ids));
    PrintWriter err = spec.commandLine().getErr();
    if (generated.warnings() != null) {
      generated.warnings().forEach(warning -> err.println("warning: " + warning));
    }
    err.flush();
  }
}
