package io.tidemark.server.command;

import java.security.Security;

/**
 * Java keeps an address for 30 s, and a failed lookup for 10 s. A founder that comes back empty on
 * a new machine would serve a second cluster before the members' calls reach it.
 */
final class DnsCache {

  private DnsCache() {}

  /**
   * Must run before the first lookup, when Java reads these settings. An agent may look up a name
   * earlier, so the container image also has them in its options.
   */
  static void shorten() {
    System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "1");
    // For gRPC, which has its own cache.
    System.getProperties().putIfAbsent("networkaddress.cache.ttl", "1");
    // The JDK's java.security sets this one, which overrides the system property.
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
