package io.tidemark.tools.client;

import io.tidemark.http.api.cluster.AddRequest;
import io.tidemark.http.api.cluster.ReplaceRequest;
import org.jspecify.annotations.Nullable;

/**
 * The requests that change or drain members. All are idempotent. The leader refuses a change unless
 * {@code expectedIndex} is the index of the current configuration.
 */
public final class MemberCalls {

  /** The path of the members. */
  public static final String PATH = "/v1/cluster/members";

  private MemberCalls() {}

  /** Adds a node that waits to join, as a {@code voter} or {@code listener}. */
  public static ApiCall add(String name, String address, String role, long expectedIndex) {
    return ApiCall.idempotent(
        "POST", PATH + at(expectedIndex), new AddRequest(name, address, role));
  }

  /** Makes a listener a voter. */
  public static ApiCall promote(String name, long expectedIndex) {
    return withoutFields(path(name) + "/promote" + at(expectedIndex));
  }

  /** Replaces a voter with a new node, or with a listener if {@code address} is null. */
  public static ApiCall replace(
      String name, String by, @Nullable String address, long expectedIndex) {
    String path = path(name) + "/replace" + at(expectedIndex);
    return ApiCall.idempotent("POST", path, new ReplaceRequest(by, address));
  }

  /** Removes a member. */
  public static ApiCall remove(String name, long expectedIndex) {
    return ApiCall.idempotent("DELETE", path(name) + at(expectedIndex), null);
  }

  /** Takes a member out of service. */
  public static ApiCall drain(String name) {
    return withoutFields(path(name) + "/drain");
  }

  /** Puts a drained member back in service. */
  public static ApiCall undrain(String name) {
    return withoutFields(path(name) + "/undrain");
  }

  private static String path(String name) {
    return PATH + "/" + UrlEncoding.pathSegment(name);
  }

  private static String at(long expectedIndex) {
    return "?configuration_index=" + expectedIndex;
  }

  private static ApiCall withoutFields(String path) {
    return new ApiCall("POST", path, "{}", "application/json", true);
  }
}
