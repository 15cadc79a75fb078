package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Changes some fields of a namespace's rule. */
@Command(
    name = "set",
    description = "Change only the given fields of a namespace's rule.",
    footer = {
      "",
      "FIELD:=null restores a field's default. Labels are merged by key.",
      "",
      "Examples:",
      "  tidemark namespace set orders description='invoices of 2027'",
      "  tidemark namespace set invoices 'template=INV-{seq:4+}' chronological:=true",
      "  tidemark namespace set invoices allowed_series=INV,CN max_length=16",
      "  tidemark namespace set orders max=99999 labels:='{\"team\":\"billing\",\"old\":null}'",
      "  tidemark namespace set orders max:=null --generation 3"
    })
final class NamespaceSetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private RuleOptions options;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "FIELD",
      description = "FIELD=TEXT for a string, or FIELD:=JSON for any other value.")
  private List<String> fields = List.of();

  @Option(
      names = "--generation",
      paramLabel = "N",
      description =
          "Apply only if the namespace is at this generation; otherwise exit with code 6.")
  private @Nullable Long generation;

  @Override
  public Integer call() {
    String patch;
    try {
      patch = RuleFields.json(fields);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
    ApiCall call = ApiCall.rawMutation("PATCH", options.pathOf(name), patch);
    if (generation != null) {
      call = call.withHeader("If-Match", "\"%d\"".formatted(generation));
    }
    return Fields.printWithWarnings(spec, client, client.call(call));
  }
}
