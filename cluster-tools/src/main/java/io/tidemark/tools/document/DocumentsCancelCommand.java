package io.tidemark.tools.document;

import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.register.CancelRequest;
import io.tidemark.http.api.transaction.Reason;
import io.tidemark.node.service.request.Problem;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.client.UrlEncoding;
import io.tidemark.tools.namespace.NamespacePath;
import io.tidemark.tools.output.Fields;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Cancels the document that a ref names. */
@Command(
    name = "cancel",
    description = {
      "Cancel a document by its ref or its ID. The ID is never issued again.",
      "For a transaction that numbered several documents, use 'tidemark tx cancel'."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark documents cancel invoices order-8812 --reason 'sent back'",
      "  tidemark documents cancel invoices --id INV-2026-0031"
    })
final class DocumentsCancelCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DryRunOption dryRun;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "REF",
      description = "The document's reference. Refused if it is also the ID of another document.")
  private @Nullable String text;

  @Option(
      names = "--ref",
      paramLabel = "REF",
      description = "The document's reference, even if it is also the ID of another document.")
  private @Nullable String ref;

  @Option(names = "--id", paramLabel = "ID", description = "The document's ID, as printed.")
  private @Nullable String id;

  @MayBeEmpty
  @Option(names = "--reason", paramLabel = "TEXT", description = "Shown in the gap report.")
  private @Nullable String reason;

  @Override
  public Integer call() {
    List<String> given = Stream.of(text, ref, id).filter(Objects::nonNull).toList();
    if (given.size() != 1) {
      throw new ParameterException(
          spec.commandLine(), "name the document with exactly one of REF, --ref and --id");
    }
    return id != null ? cancelById(id) : cancelByRef(given.getFirst());
  }

  private int cancelById(String printed) {
    String path = NamespacePath.of(name) + "/documents/cancel";
    ApiCall call =
        ApiCall.idempotent("POST", dryRun.addTo(path), new CancelRequest(printed, reason));
    return Fields.printWithWarnings(spec, client, client.call(call));
  }

  private int cancelByRef(String given) {
    String escaped = UrlEncoding.pathSegment(given);
    String path =
        NamespacePath.of(name)
            + "/refs/"
            + escaped
            + "/cancel"
            + (ref == null ? "?unambiguous=true" : "");
    ApiResult result =
        client.call(ApiCall.idempotent("POST", dryRun.addTo(path), new Reason(reason)));
    int exit = Fields.printWithWarnings(spec, client, result);
    PrintWriter err = spec.commandLine().getErr();
    if (isRefusal(result, Problem.Code.REF_AMBIGUOUS)) {
      err.printf("pass --ref '%1$s' or --id '%1$s'%n", given);
    } else if (isRefusal(result, Problem.Code.REF_NOT_FOUND)) {
      err.printf("if that is the document's ID, pass --id '%s'%n", given);
    }
    err.flush();
    return exit;
  }

  private static boolean isRefusal(ApiResult result, Problem.Code code) {
    return result instanceof ApiResult.Response response
        && response
            .tryAs(ProblemDetails.class)
            .filter(problem -> code.word().equals(problem.code()))
            .isPresent();
  }
}
