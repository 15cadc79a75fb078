package io.tidemark.tools;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.tidemark.tools.client.CommandHints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A command that a string in the product's sources advises. HTTP requests count as the commands
 * that the CLI prints for them.
 *
 * @param file the name of the class
 * @param message the whole string, with {@link #VARIABLE} for each part that is computed
 */
record SourceAdvice(String file, String message, String command) {

  /** Stands for a format specifier or an expression. It is valid as a name. */
  static final String VARIABLE = "0variable0";

  /** The modules whose strings reach clients as findings, warnings and errors. */
  static final List<String> SERVER_MODULES = List.of("statemachine", "node", "http-api");

  private static final Pattern SPECIFIER = Pattern.compile("%(?:[0-9]+\\$)?[sd]");

  /** A command in quotes, or one that lasts to the end of its clause. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "'(tidemark [a-z][^']*)'|(?<![\\w'-])(tidemark [a-z].*?)(?=[;,:.](?:\\s|$)|\\)| \\(|$)",
          Pattern.MULTILINE);

  /** Prose, the first lines of files, and the labels of derived keys. */
  private static final Pattern NO_COMMAND =
      Pattern.compile(
          "tidemark (command|witness|skips|checkpoint|restore 4|exact restore|opaque sequence|log"
              + " entry|row|backup (key id|content)|key wrap|(api|signing) key id|api key"
              + " secret)\\b.*|tidemark snapshot");

  /** Returns the advice in the main sources of some modules, except for their help texts. */
  static List<SourceAdvice> in(List<String> modules) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : modules) {
      for (Path file : Repository.files(Repository.ROOT.resolve(module + "/src/main/java"))) {
        String text = Files.readString(file);
        if (text.contains("tidemark ") || text.contains("tidemark\"") || text.contains(" /v1/")) {
          sources.add(file);
        }
      }
    }
    List<SourceAdvice> found = new ArrayList<>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      JavacTask task = (JavacTask) compiler.getTask(null, files, null, null, null, units);
      for (CompilationUnitTree unit : task.parse()) {
        String file = Path.of(unit.getSourceFile().toUri()).getFileName().toString();
        new Strings(text -> found.addAll(of(file.replace(".java", ""), text))).scan(unit, null);
      }
    }
    return found;
  }

  private static List<SourceAdvice> of(String file, String text) {
    String plain = SPECIFIER.matcher(text).replaceAll(VARIABLE).replace("%n", "\n");
    // A string that begins with a request names a route, and advises nothing.
    String message = plain.matches("[A-Z]+ /.*") ? plain : CommandHints.forCommands(plain);
    return commandsIn(message).stream()
        .map(command -> new SourceAdvice(file, message, command))
        .toList();
  }

  /** Returns the commands that a message advises. */
  static List<String> commandsIn(String message) {
    List<String> commands = new ArrayList<>();
    for (Matcher each = COMMAND.matcher(message.replace("\\\n", " ")); each.find(); ) {
      String command = each.group(1) == null ? each.group(2) : each.group(1);
      if (!NO_COMMAND.matcher(command).matches()) {
        commands.add(command.strip());
      }
    }
    return commands;
  }

  /** Returns whether this is where a command in a printed text came from. */
  boolean isSourceOf(String printed, String printedCommand) {
    return pattern(message).matcher(printed).find()
        && pattern(command).matcher(printedCommand.replaceFirst(" --tenant \\S+$", "")).matches();
  }

  /** The CLI may add an option before a command's closing quote. */
  private static Pattern pattern(String text) {
    return Pattern.compile(
        Stream.of(text.split(VARIABLE + "|(?=')", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")));
  }

  /** Returns the class and the first words of the command, such as "Diagnosis: member add". */
  String label() {
    return file + ": " + command.replaceFirst("tidemark ([a-z]+( [a-z][a-z-]*)?).*", "$1");
  }

  /** Visits each string outside of annotations, with concatenations joined. */
  private static final class Strings extends TreeScanner<Void, Void> {
    private final Consumer<String> consumer;

    Strings(Consumer<String> consumer) {
      this.consumer = consumer;
    }

    @Override
    public Void visitAnnotation(AnnotationTree annotation, Void unused) {
      return null;
    }

    @Override
    public Void visitLiteral(LiteralTree literal, Void unused) {
      consumer.accept(joined(literal));
      return null;
    }

    @Override
    public Void visitBinary(BinaryTree binary, Void unused) {
      if (binary.getKind() != Tree.Kind.PLUS) {
        return super.visitBinary(binary, null);
      }
      consumer.accept(joined(binary));
      return null;
    }

    private String joined(ExpressionTree tree) {
      if (tree instanceof LiteralTree literal) {
        return String.valueOf(literal.getValue());
      }
      if (tree instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
        return joined(sum.getLeftOperand()) + joined(sum.getRightOperand());
      }
      scan(tree, null);
      return VARIABLE;
    }
  }
}
