package io.tidemark.tools;

import static io.tidemark.tools.Repository.ROOT;
import static io.tidemark.tools.Repository.SOURCE_BYTES_MAX;
import static io.tidemark.tools.Repository.files;
import static io.tidemark.tools.Repository.isMarkdown;
import static io.tidemark.tools.Repository.matches;

import io.tidemark.node.config.Settings;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Member;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** The names that the sources, the libraries on the class path and the JDK define. */
final class KnownNames {
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *+(?://|/?\\*).*");
  private static final Pattern TYPE =
      Pattern.compile("(?:class|interface|enum|record) ([A-Z]\\w*)");
  private static final Pattern STRING_OR_IMPORT = Pattern.compile("\"[^\"\n]*\"|import .*");
  private static final Pattern WORD = Pattern.compile("--[a-z][a-z0-9-]*|\\w+");

  /** The code of the files that declare a type, by the type's simple name. */
  private final Map<String, List<String>> sources = new HashMap<>();

  /** The binary names of library classes, by simple name. */
  private final Map<String, List<String>> libraries = new HashMap<>();

  /** The words in strings, imports and other languages: flags, headers, alerts and the like. */
  private final Set<String> words = new HashSet<>();

  KnownNames() throws IOException {
    // These flags are derived from the settings' names, so no source spells them.
    Settings.all().forEach(setting -> words.add(setting.flag()));
    for (Path file : files(ROOT)) {
      if (!isMarkdown(file) && Files.size(file) <= SOURCE_BYTES_MAX) {
        addSource(file);
      }
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (entry.endsWith(".jar")) {
        try (ZipFile jar = new ZipFile(entry)) {
          jar.stream().forEach(file -> addClassFile(file.getName()));
        }
      }
    }
    for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
      try (ModuleReader reader = module.open();
          Stream<String> files = reader.list()) {
        files.forEach(this::addClassFile);
      }
    }
  }

  /** Returns whether a word, a type, or a chain such as {@code Type.Nested.member} exists. */
  boolean contains(String name) {
    String[] parts = name.split("\\.", -1);
    for (int i = 1; i < parts.length; i++) {
      if (!hasMember(parts[i - 1], parts[i])) {
        return words.contains(name);
      }
    }
    return sources.containsKey(parts[0]) || libraries.containsKey(parts[0]) || words.contains(name);
  }

  private void addSource(Path file) throws IOException {
    words.add(file.getFileName().toString());
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    if (!file.toString().endsWith(".java")) {
      words.addAll(matches(WORD, 0, text));
      return;
    }
    String code = COMMENT_LINE.matcher(text).replaceAll("");
    for (String type : matches(TYPE, 1, code)) {
      sources.computeIfAbsent(type, _ -> new ArrayList<>()).add(code);
    }
    // The strings of tests include names that are wrong on purpose.
    boolean test = file.toString().contains("/src/test/");
    for (String found : matches(STRING_OR_IMPORT, 0, code)) {
      if (!test || found.startsWith("import")) {
        words.addAll(matches(WORD, 0, found));
      }
    }
  }

  private void addClassFile(String path) {
    if (path.endsWith(".class") && !path.startsWith("io/tidemark/")) {
      String name = path.substring(0, path.lastIndexOf('.')).replace('/', '.');
      String simple = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
      libraries.computeIfAbsent(simple, _ -> new ArrayList<>()).add(name);
    }
  }

  private boolean hasMember(String type, String member) {
    Pattern unqualified =
        Pattern.compile(" " + member + "(?:[(),;<]| [={]| extends| implements|\n)");
    return sources.getOrDefault(type, List.of()).stream().anyMatch(unqualified.asPredicate())
        || libraries.getOrDefault(type, List.of()).stream()
            .flatMap(KnownNames::members)
            .anyMatch(member::equals);
  }

  private static Stream<String> members(String className) {
    try {
      Class<?> type = Class.forName(className, false, KnownNames.class.getClassLoader());
      return Stream.concat(
          Stream.<Member[]>of(
                  type.getDeclaredMethods(), type.getMethods(), type.getDeclaredFields())
              .flatMap(Stream::of)
              .map(Member::getName),
          Stream.of(type.getDeclaredClasses()).map(Class::getSimpleName));
    } catch (ClassNotFoundException | LinkageError _) {
      // A class of the same name in another library may need an optional dependency.
      return Stream.empty();
    }
  }
}
