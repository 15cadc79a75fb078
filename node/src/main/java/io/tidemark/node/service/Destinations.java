package io.tidemark.node.service;

import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Manages the URLs that the cluster may call on behalf of a tenant. Every method can block until
 * the request deadline, so call it from a virtual thread.
 */
public interface Destinations {

  /**
   * Allows calls to a URL and all paths below it, replacing any destination with the same name.
   *
   * @param secret the new signing secret; empty to keep the current one or to generate the first
   */
  Result<Put> put(
      RequestContext context, NamespaceName name, String url, Optional<WebhookSecret> secret);

  /** Generates a new secret. For a day, calls are also signed with the previous one. */
  Result<Put> rotate(RequestContext context, NamespaceName name);

  /** Deletes a destination, so that it no longer allows calls. */
  Result<NamespaceName> delete(RequestContext context, NamespaceName name);

  /** Returns all destinations, ordered by name. */
  Result<List<Destination>> all(RequestContext context);

  /**
   * An allowed URL prefix.
   *
   * @param formerSignsUntil when the previous secret stops signing; empty if there is only one
   */
  record Destination(
      NamespaceName name, String url, Instant changed, Optional<Instant> formerSignsUntil) {}

  /**
   * The result of a change.
   *
   * @param secret the secret if it is new; it is returned only this once
   * @param created whether the destination did not exist before
   */
  record Put(Destination destination, Optional<WebhookSecret> secret, boolean created) {}
}
