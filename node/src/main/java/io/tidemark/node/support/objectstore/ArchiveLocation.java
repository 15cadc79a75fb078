package io.tidemark.node.support.objectstore;

import io.tidemark.node.support.library.OptionalLibraries;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where an archive is. Its {@code toString} is the URL, which never holds a secret. */
@FunctionalInterface
public interface ArchiveLocation {

  /**
   * Returns a new client, which the caller closes. It doesn't contact the store, but loading the S3
   * SDK takes about a second.
   */
  ObjectStore open() throws IOException;

  /** Returns the URL with whatever else selects the storage, such as the server. */
  default String address() {
    return toString();
  }

  /**
   * Parses {@code s3://BUCKET/PREFIX} or {@code file:///DIRECTORY}.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  static ArchiveLocation parse(String url) {
    return parse(url, null, null);
  }

  /** Like {@link #parse(String)}. A directory ignores the endpoint and the region. */
  static ArchiveLocation parse(String url, @Nullable String endpoint, @Nullable String region) {
    if (url.startsWith("file:/")) {
      return Directory.parse(url);
    }
    Matcher s3 = Bucket.URL.matcher(url);
    if (!s3.matches()) {
      // The text is not quoted, because it may hold credentials.
      throw new IllegalArgumentException(
          "the archive's URL must be s3://BUCKET/PREFIX or file:///DIRECTORY, without credentials"
              + " or a query");
    }
    return new Bucket(
        s3.group(1),
        (s3.group(2) + "/").substring(1),
        endpoint == null ? null : Bucket.parseEndpoint(endpoint),
        region == null ? null : Bucket.parseRegion(region),
        null);
  }

  /** A directory that all nodes share. */
  record Directory(Path path) implements ArchiveLocation {
    private static Directory parse(String url) {
      try {
        return new Directory(Path.of(new URI(url.replace(" ", "%20"))).normalize());
      } catch (URISyntaxException | IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "'%s' is not file:///DIRECTORY, with three slashes and an absolute path".formatted(url),
            e);
      }
    }

    @Override
    public ObjectStore open() {
      return new DirectoryStore(path);
    }

    @Override
    public String toString() {
      return "file://" + path;
    }
  }

  /**
   * A prefix in an S3 bucket. What is null comes from AWS' environment variables and profile.
   *
   * @param prefix empty, or ends with a slash
   * @param caFile CAs to trust besides the JDK's
   */
  record Bucket(
      String name,
      String prefix,
      @Nullable URI endpoint,
      @Nullable String region,
      @Nullable Path caFile)
      implements ArchiveLocation {
    private static final Pattern URL =
        Pattern.compile("s3://([\\w.-]+)((?:/(?!\\.\\.?(?:/|$))[^/?#@\\p{Cntrl}]+)*+)/?");

    /** Implemented by the code that is loaded together with the SDK. */
    public interface Connector {
      ObjectStore connect(Bucket bucket) throws IOException;
    }

    /** Parses the URL of an S3 server, or throws an {@link IllegalArgumentException}. */
    public static URI parseEndpoint(String text) {
      try {
        URI uri = new URI(text);
        if (text.matches("https?://[^@?#]+") && uri.getHost() != null && uri.getPort() <= 65_535) {
          return uri;
        }
      } catch (URISyntaxException e) {
        // Its message would repeat any credentials.
      }
      throw new IllegalArgumentException(
          "the endpoint must be https://HOST[:PORT] or http://HOST[:PORT], without credentials");
    }

    /** Returns the name of a region, or throws an {@link IllegalArgumentException}. */
    public static String parseRegion(String text) {
      if (!text.matches("[\\w-]+")) {
        throw new IllegalArgumentException("'%s' is not the name of a region".formatted(text));
      }
      return text;
    }

    @Override
    public ObjectStore open() throws IOException {
      return Sdk.LIBRARIES.create("S3Connector", Connector.class).connect(this);
    }

    @Override
    public String toString() {
      return ("s3://" + name + "/" + prefix).replaceFirst("/$", "");
    }

    @Override
    public String address() {
      return Stream.of(
              Objects.toString(endpoint, ""),
              System.getenv("AWS_ENDPOINT_URL_S3"),
              System.getenv("AWS_ENDPOINT_URL"))
          .filter(server -> server != null && !server.isBlank())
          .findFirst()
          .map(server ->
              this + " at " + server.replaceFirst("//.*@", "//").replaceFirst("/*([?#].*)?$", ""))
          .orElseGet(this::toString);
    }

    /** Initialized on first use. */
    private static final class Sdk {
      static final OptionalLibraries LIBRARIES =
          OptionalLibraries.of(ArchiveLocation.class, "archive", "s3");
    }
  }
}
