import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes {@code sbom.cdx.json} and {@code licenses/} into a distribution. Maven's SBOM lists
 * dependencies; this one lists what is in the distribution, and fails if it can't account for a
 * file or has no license text for a library.
 */
final class BundledLibraries {
  private static final String OUR_GROUP = "io.tidemark";
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(?!.*\\.class$).*(licen[cs]e|notice|copying).*");
  private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");

  /** A line of Apache's META-INF/DEPENDENCIES ends with group:artifact:type:version. */
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?m) ([\\w.-]+):([\\w.-]+):(?:jar|bundle):([\\w.-]+)$");

  /** The text of the first is in the directory once. The others don't require theirs. */
  private static final Set<String> NEED_NO_OWN_TEXT = Set.of("Apache-2.0", "CC0-1.0", "MIT-0");

  /** The libraries whose files in native/ have these prefixes. */
  private static final Map<String, String> NATIVE_PREFIXES =
      Map.of(
          "org.rocksdb:rocksdbjni",
          "librocksdb",
          "org.lmdbjava:native",
          "liblmdb",
          "com.github.jnr:jffi-native",
          "libjffi");

  private static final String INTRODUCTION =
      """
      # Bundled libraries

      Tidemark bundles the libraries below. Each link leads to the library's license and notice texts.
      [Apache-2.0.txt](Apache-2.0.txt) applies to all that name this license. Where a library offers a
      choice, Tidemark uses it under Apache-2.0, or else EPL-2.0. The EPL-2.0 libraries are unmodified,
      and their sources are published under their Maven coordinates, with the classifier `sources`.

      Packages with a Java runtime also contain OpenJDK, under GPL-2.0 with the Classpath Exception.
      Its licenses and notices are in `runtime/legal`, next to the launcher.

      | library | version | license |
      | --- | --- | --- |
      """;

  private final Path home;
  private final Path suppliedTexts;
  private final Set<Path> unaccounted = new TreeSet<>();
  private final Set<String> rows = new TreeSet<>();

  private BundledLibraries(Path home, Path suppliedTexts) {
    this.home = home;
    this.suppliedTexts = suppliedTexts;
  }

  public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
    if (args.length != 4) {
      fail("usage: BundledLibraries MAVEN_SBOM LICENSE_TEXTS DISTRIBUTION VERSION");
    }
    ObjectMapper json = new ObjectMapper();
    ObjectNode bom = (ObjectNode) json.readTree(Path.of(args[0]).toFile());
    Path home = Path.of(args[2]);
    new BundledLibraries(home, Path.of(args[1])).describe(bom);

    bom.withObject("/metadata/component").put("name", "tidemark").put("version", args[3]);
    bom.put("serialNumber", "urn:uuid:" + UUID.nameUUIDFromBytes(bom.toString().getBytes(UTF_8)));
    json.writerWithDefaultPrettyPrinter().writeValue(home.resolve("sbom.cdx.json").toFile(), bom);
  }

  private void describe(ObjectNode bom) throws IOException, NoSuchAlgorithmException {
    unaccounted.addAll(filesUnder(home.resolve("lib")));
    unaccounted.addAll(filesUnder(home.resolve("native")));
    Set<String> absent = new HashSet<>();
    for (JsonNode component : bom.withArray("components")) {
      if (!describeIfBundled((ObjectNode) component)) {
        absent.add(component.path("bom-ref").asString());
      }
    }
    if (!unaccounted.isEmpty()) {
      fail("no dependency explains " + unaccounted + "; run 'mvn clean' and build again");
    }
    bom.withArray("components").removeIf(each -> absent.contains(each.path("bom-ref").asString()));
    bom.withArray("dependencies").removeIf(each -> absent.contains(each.path("ref").asString()));
    for (JsonNode dependency : bom.withArray("dependencies")) {
      if (dependency.get("dependsOn") instanceof ArrayNode refs) {
        refs.removeIf(ref -> absent.contains(ref.asString()));
      }
    }
    describeRuntime(bom.withArray("components").addObject());

    Files.copy(home.resolve("LICENSE"), home.resolve("licenses/Apache-2.0.txt"));
    Files.writeString(home.resolve("licenses/README.md"), INTRODUCTION + String.join("", rows));
  }

  private boolean describeIfBundled(ObjectNode component)
      throws IOException, NoSuchAlgorithmException {
    String group = component.path("group").asString();
    String name = component.path("name").asString();
    String classifier =
        CLASSIFIER
            .matcher(component.path("purl").asString())
            .results()
            .map(found -> "-" + found.group(1))
            .findFirst()
            .orElse("");
    String file = name + "-" + component.path("version").asString() + classifier + ".jar";
    Path jar = unaccounted.stream().filter(each -> each.endsWith(file)).findFirst().orElse(null);
    if (jar == null) {
      return false;
    }
    accountFor(jar, component);
    String nativePrefix = NATIVE_PREFIXES.get(group + ":" + name + classifier);
    for (Path library : filesUnder(home.resolve("native"))) {
      if (nativePrefix != null && library.getFileName().toString().startsWith(nativePrefix)) {
        ObjectNode part = component.withArray("components").addObject().put("type", "file");
        accountFor(library, part.put("name", home.relativize(library).toString()));
      }
    }
    if (!group.equals(OUR_GROUP)) {
      try (FileSystem zip = FileSystems.newFileSystem(jar)) {
        List<Path> entries = filesUnder(zip.getPath("/"));
        describeShaded(entries, component);
        copyLicenses(entries, component);
      }
    }
    return true;
  }

  /** Records the file as it is shipped: RocksDB's jar differs from the published one. */
  private void accountFor(Path file, ObjectNode component)
      throws IOException, NoSuchAlgorithmException {
    unaccounted.remove(file);
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
    component
        .putArray("hashes")
        .addObject()
        .put("alg", "SHA-256")
        .put("content", HexFormat.of().formatHex(hash));
  }

  /** Adds the libraries that were copied into a jar, such as Ratis's own Netty and gRPC. */
  private static void describeShaded(List<Path> entries, ObjectNode component) throws IOException {
    Map<String, List<String>> shaded = new TreeMap<>();
    for (Path entry : entries) {
      if (entry.startsWith("/META-INF/maven") && entry.endsWith("pom.properties")) {
        Properties pom = new Properties();
        try (var in = Files.newInputStream(entry)) {
          pom.load(in);
        }
        add(shaded, pom.get("groupId"), pom.get("artifactId"), pom.get("version"));
      } else if (entry.endsWith("DEPENDENCIES")
          && component.path("name").asString().equals("ratis-thirdparty-misc")) {
        DEPENDENCY
            .matcher(Files.readString(entry))
            .results()
            .forEach(found -> add(shaded, found.group(1), found.group(2), found.group(3)));
      }
    }
    shaded.forEach((purl, library) -> {
      if (!library.get(1).equals(component.path("name").asString())) {
        component
            .withArray("components")
            .addObject()
            .put("type", "library")
            .put("group", library.get(0))
            .put("name", library.get(1))
            .put("version", library.get(2))
            .put("purl", purl);
      }
    });
  }

  private static void add(Map<String, List<String>> libraries, Object... coordinates) {
    libraries.put(
        "pkg:maven/%s/%s@%s".formatted(coordinates),
        Stream.of(coordinates).map(String::valueOf).toList());
  }

  private void copyLicenses(List<Path> entries, ObjectNode component) throws IOException {
    String group = component.path("group").asString();
    String name = component.path("name").asString();
    Map<String, Path> texts = new TreeMap<>();
    for (Path entry : entries) {
      if (LEGAL_FILE.matcher(entry.toString()).matches()) {
        texts.put(entry.getRoot().relativize(entry).toString(), entry);
      }
    }
    Stream.of(group + ".txt", group + "." + name + ".txt")
        .filter(supplied -> Files.exists(suppliedTexts.resolve(supplied)))
        .forEach(supplied -> texts.put(supplied, suppliedTexts.resolve(supplied)));

    List<String> licenses = new ArrayList<>();
    for (JsonNode each : component.path("licenses")) {
      JsonNode license = each.path("license");
      licenses.add(
          license
              .path("id")
              .asString(license.path("name").asString(each.path("expression").asString())));
    }
    if (texts.isEmpty() && licenses.stream().noneMatch(NEED_NO_OWN_TEXT::contains)) {
      fail(
          "%s:%s is under %s, but its jar has no license text; add it as %s/%1$s.%2$s.txt"
              .formatted(group, name, licenses, suppliedTexts));
    }
    String directory = group + "/" + name;
    for (Map.Entry<String, Path> text : texts.entrySet()) {
      Path copy = home.resolve("licenses").resolve(directory).resolve(text.getKey());
      Files.createDirectories(copy.getParent());
      Files.write(copy, Files.readAllBytes(text.getValue()));
    }
    String label = group + ":" + name;
    rows.add(
        "| %s | %s | %s |\n"
            .formatted(
                label,
                component.path("version").asString(),
                texts.isEmpty()
                    ? String.join(", ", licenses)
                    : "[%s](%s)".formatted(String.join(", ", licenses), directory)));
  }

  /** The packages get their runtime from the JDK that runs this program. */
  private static void describeRuntime(ObjectNode component) {
    component
        .put("type", "platform")
        .put("bom-ref", "openjdk")
        .put("publisher", System.getProperty("java.vendor"))
        .put("name", "openjdk")
        .put("version", Runtime.version().toString())
        .put("description", "The Java runtime, only in the Debian package and the Linux archive")
        .put("scope", "optional")
        .putArray("licenses")
        .addObject()
        .put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
  }

  private static List<Path> filesUnder(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void fail(String message) {
    System.err.println("BundledLibraries: " + message);
    System.exit(1);
  }
}
