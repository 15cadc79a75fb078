package io.tidemark.tools.client;

import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads {@code -o csv} as {@code --csv}, in the commands that have that option. */
final class CsvAlias implements IParameterPreprocessor {

  @Override
  public boolean preprocess(
      Stack<String> arguments, CommandSpec command, ArgSpec output, Map<String, Object> info) {
    @Nullable OptionSpec csv = command.findOption("--csv");
    if (csv == null || arguments.isEmpty() || !arguments.peek().equalsIgnoreCase("csv")) {
      return false;
    }
    arguments.pop();
    csv.setValue(true);
    return true;
  }
}
