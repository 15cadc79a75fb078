package io.tidemark.node.random;

import io.tidemark.core.command.Command;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Which commands the core has accepted, and which values the fields of their rules had. */
final class Coverage {
  /** What takes several steps that all succeed. */
  enum Milestone {
    REPLAY_WHILE_SUSPENDED,
    UNDELETED,
    NAME_REUSED,
    RESTORED_WHILE_PURGING,
    PURGED,
    NAMESPACE_UNDELETED,
    DELETED_SERIES_CONTINUED,
    RESTORED_SERIES_CONTINUED,
    SECOND_SPELLING_CREATED,
    SECOND_SPELLING_REFUSED
  }

  private final Set<Milestone> milestones = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> commands = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<Object>> ruleValues = new ConcurrentHashMap<>();

  private final List<Class<?>> commandTypes;

  Coverage() throws IOException {
    commandTypes = commandTypes();
  }

  boolean isComplete() {
    return missingCommands().isEmpty()
        && missingRuleFields().isEmpty()
        && missingMilestones().isEmpty();
  }

  void reached(Milestone milestone) {
    milestones.add(milestone);
  }

  List<Milestone> missingMilestones() {
    return Stream.of(Milestone.values()).filter(each -> !milestones.contains(each)).toList();
  }

  void accepted(Command command) {
    commands.add(command.getClass());
    if (command instanceof IdempotentCommand.Execute execute) {
      accepted(execute.command());
    } else if (command instanceof NamespaceCommand.PutNamespace put) {
      Records.values(put.rule())
          .forEach((path, value) ->
              ruleValues.computeIfAbsent(path, _ -> ConcurrentHashMap.newKeySet()).add(value));
    }
  }

  /** Returns the types of commands of which none was accepted. */
  List<String> missingCommands() {
    return commandTypes.stream()
        .filter(type -> !commands.contains(type))
        // It stands for a command of a later version, which no node of this one can propose.
        .filter(type -> type != Command.Unrecognized.class)
        .map(Class::getName)
        .toList();
  }

  /** Returns the fields of rules that had fewer than two values, or not all of an enum. */
  List<String> missingRuleFields() {
    return Records.paths(NamespaceRule.class).stream()
        .filter(path -> !isVaried(ruleValues.getOrDefault(path, Set.of())))
        .toList();
  }

  private static boolean isVaried(Set<Object> values) {
    return values.size() >= 2
        && (!(values.iterator().next() instanceof Enum<?> constant)
            || values.size() == constant.getDeclaringClass().getEnumConstants().length);
  }

  /** {@link Command} spans packages and so is not sealed; this lists the core's classes instead. */
  private static List<Class<?>> commandTypes() throws IOException {
    try {
      Path module =
          Path.of(Command.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(module)) {
        return commandTypesIn(module);
      }
      try (FileSystem jar = FileSystems.newFileSystem(module)) {
        return commandTypesIn(jar.getPath("/"));
      }
    } catch (URISyntaxException | ClassNotFoundException e) {
      throw new IOException("can't list the classes of the core", e);
    }
  }

  private static List<Class<?>> commandTypesIn(Path root)
      throws IOException, ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root.resolve("io/tidemark/core"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        String name =
            root.relativize(file)
                .toString()
                .replaceFirst("\\.class$", "")
                .replaceAll("[/\\\\]", ".");
        Class<?> type = Class.forName(name, false, Command.class.getClassLoader());
        if (type.isRecord() && Command.class.isAssignableFrom(type)) {
          types.add(type);
        }
      }
    }
    return types;
  }
}
