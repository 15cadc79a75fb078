package io.tidemark.http.edge;

import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects compressed request bodies with an error that names the coding. */
public final class ContentCodings {

  /** The only accepted coding, advertised in {@code Accept-Encoding}. */
  public static final String NONE = "identity";

  private static final String CHUNKED = "chunked";

  private ContentCodings() {}

  /**
   * Returns the error for an unsupported coding, or null if the body is readable.
   *
   * @param contentEncoding the values of that header
   * @param transferEncoding the values of that header
   */
  public static @Nullable Problem check(
      List<String> contentEncoding, List<String> transferEncoding) {
    String codings =
        Stream.concat(contentEncoding.stream(), transferEncoding.stream())
            .flatMap(line -> Stream.of(line.toLowerCase(Locale.ROOT).split(",", -1)))
            .map(String::strip)
            .filter(coding -> !coding.isEmpty() && !coding.equals(NONE) && !coding.equals(CHUNKED))
            .collect(Collectors.joining(", "));
    return codings.isEmpty()
        ? null
        : Problem.refused(
            Problem.Code.ENCODING_NOT_SUPPORTED,
            "the body is encoded with %s; send it uncompressed".formatted(codings));
  }
}
