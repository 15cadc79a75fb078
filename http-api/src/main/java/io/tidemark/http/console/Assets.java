package io.tidemark.http.console;

import io.tidemark.core.value.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads static files from the class path on first use, and keeps them. Thread-safe. */
final class Assets {

  private static final String FILE_POLICY = "default-src 'none'; frame-ancestors 'none'";

  private static final Pattern IMPORT_MAP =
      Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

  /**
   * No segment is empty, starts with a dot or has an escape, so a path can't leave its directory.
   */
  private static final Pattern SEGMENT = Pattern.compile("[\\w-][\\w.-]*");

  private static final Map<String, String> MEDIA_TYPES =
      Map.of("js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  /** Class path directories by URL prefix. The first match counts. */
  private static final List<Map.Entry<String, Supplier<String>>> DIRECTORIES =
      List.of(
          Map.entry("/console/assets/lib/lit-html/", () -> webJar("org.webjars.npm", "lit-html")),
          Map.entry("/console/assets/lib/uplot/", () -> webJar("org.webjars.npm", "uplot")),
          Map.entry("/console/assets/", () -> "console/"),
          Map.entry("/docs/assets/lib/swagger-ui/", () -> webJar("org.webjars", "swagger-ui")),
          Map.entry("/docs/assets/", () -> "api-reference/"));

  /** Holds only files that exist, which bounds its size. */
  private final Map<String, Asset> loaded = new ConcurrentHashMap<>();

  /** Returns the console's only page. Its policy allows one inline script, the import map. */
  Asset consolePage() {
    return loaded.computeIfAbsent(
        "console/index.html",
        resource -> {
          byte[] page = require(resource);
          // Browsers normalize line ends before they hash.
          Matcher map =
              IMPORT_MAP.matcher(new String(page, StandardCharsets.UTF_8).replace("\r\n", "\n"));
          String hash =
              map.find()
                  ? " 'sha256-%s'"
                      .formatted(Base64.getEncoder().encodeToString(Sha256.of(map.group(1))))
                  : "";
          return new Asset(page, "text/html", consolePolicy(hash));
        });
  }

  /**
   * Returns the script, style sheet or image at a URL's undecoded path, or null if there is none.
   */
  @Nullable Asset file(String path) {
    String type = MEDIA_TYPES.get(path.substring(path.lastIndexOf('.') + 1));
    if (type == null
        || !Stream.of(path.split("/", -1)).skip(1).allMatch(SEGMENT.asMatchPredicate())) {
      return null;
    }
    return loaded.computeIfAbsent(
        path,
        _ ->
            DIRECTORIES.stream()
                .filter(directory -> path.startsWith(directory.getKey()))
                .findFirst()
                .map(directory ->
                    directory.getValue().get() + path.substring(directory.getKey().length()))
                .flatMap(resource -> Optional.ofNullable(read(resource)))
                .map(content -> new Asset(content, type, FILE_POLICY))
                .orElse(null));
  }

  private static String consolePolicy(String scriptHash) {
    return "default-src 'none'; script-src 'self'"
        + scriptHash
        + "; style-src 'self'; img-src 'self'; connect-src"
        + " 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
        + " require-trusted-types-for 'script'; trusted-types lit-html";
  }

  /** Returns the directory of a WebJar's files, which is named after its version. */
  private static String webJar(String group, String artifact) {
    Properties pom = new Properties();
    try {
      pom.load(
          new ByteArrayInputStream(
              require("META-INF/maven/%s/%s/pom.properties".formatted(group, artifact))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return "META-INF/resources/webjars/%s/%s/".formatted(artifact, pom.getProperty("version"));
  }

  private static byte[] require(String resource) {
    return Objects.requireNonNull(
        read(resource), () -> resource + " is missing from the class path");
  }

  private static byte @Nullable [] read(String resource) {
    try (InputStream in = Assets.class.getResourceAsStream("/" + resource)) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
