package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.ArrayList;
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

/** Previews a namespace's IDs. */
@Command(
    name = "preview",
    description = {
      "Print sample IDs of a namespace, or the next ones if it is a sequence.",
      "Warns about possible problems, and reserves nothing.",
      "If fields are given, previews that rule instead; the namespace need not exist."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark namespace preview orders",
      "  tidemark namespace preview new kind=sequence reset=daily"
          + " 'template={date:yyyyMMdd}-{seq:6}'"
    })
final class NamespacePreviewCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String name = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "FIELD=TEXT",
      description =
          "A field of the rule to preview. Use FIELD:=JSON for values other than strings.")
  private List<String> fields = List.of();

  @Option(
      names = "--series",
      paramLabel = "TEXT",
      description = "The series to preview, if the template has one (default: an example).")
  private @Nullable String series;

  @Option(
      names = "--date",
      paramLabel = "DATE",
      description = "The document date, such as 2026-11-30 (default: today).")
  private @Nullable String date;

  @Override
  public Integer call() {
    try {
      return Fields.print(
          spec,
          client,
          client.call(
              new ApiCall(
                  "POST",
                  NamespacePath.of(name) + "/preview",
                  RuleFields.json(arguments()),
                  "application/json",
                  true)));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private List<String> arguments() {
    List<String> all = new ArrayList<>(fields);
    if (series != null) {
      all.add("series=" + series);
    }
    if (date != null) {
      all.add("date=" + date);
    }
    return all;
  }
}
