package io.tidemark.access;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares networks in the form in which keys store them: {@code 10.1.0.0/16}, or all eight groups
 * of an IPv6 address. A single address has no prefix length.
 */
public final class NetworkText {

  private static final Pattern FORM =
      Pattern.compile(
          "(?:([0-9]{1,3}(?:\\.[0-9]{1,3}){3})|([0-9a-f]{1,4}(?::[0-9a-f]{1,4}){7}))"
              + "(?:/([0-9]{1,3}))?");

  private NetworkText() {}

  /** Returns whether all of one network is in another. Any other text contains only itself. */
  public static boolean contains(String outer, String inner) {
    Matcher wide = FORM.matcher(outer);
    Matcher narrow = FORM.matcher(inner);
    return (wide.matches() && narrow.matches())
        ? prefix(narrow).startsWith(prefix(wide))
        : outer.equals(inner);
  }

  /** Returns the IP version, followed by the bits that all addresses of the network share. */
  private static String prefix(Matcher network) {
    String ipv4 = network.group(1);
    String bits = ipv4 != null ? bits(ipv4, "\\.", 10, 8) : bits(network.group(2), ":", 16, 16);
    String length = network.group(3);
    int shared = length == null ? bits.length() : Math.min(bits.length(), Integer.parseInt(length));
    return (ipv4 != null ? "4" : "6") + bits.substring(0, shared);
  }

  private static String bits(String address, String separator, int radix, int groupBits) {
    StringBuilder bits = new StringBuilder();
    for (String group : address.split(separator, -1)) {
      int value = Integer.parseInt(group, radix);
      for (int bit = groupBits - 1; bit >= 0; bit--) {
        bits.append((value >> bit) & 1);
      }
    }
    return bits.toString();
  }
}
