package io.tidemark.node.config;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A CIDR block, such as {@code 10.1.0.0/16} or {@code 2001:db8::/32}, or a single address. */
public record Network(InetAddress address, int bits) {

  /** Parses a network; returns empty for anything else, including host names. */
  public static Optional<Network> parse(String text) {
    int slash = text.indexOf('/');
    String literal = slash < 0 ? text : text.substring(0, slash);
    if (literal.isEmpty() || literal.contains("%")) {
      return Optional.empty();
    }
    InetAddress address;
    try {
      address = InetAddress.ofLiteral(literal);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    int most = address.getAddress().length * Byte.SIZE;
    if (slash < 0) {
      return Optional.of(new Network(address, most));
    }
    String length = text.substring(slash + 1);
    if (!length.matches("0|[1-9][0-9]{0,2}") || Integer.parseInt(length) > most) {
      return Optional.empty();
    }
    int bits = Integer.parseInt(length);
    // Input such as 10.1.2.3/16 could mean the host or the network.
    int lowestSetBit = new BigInteger(1, address.getAddress()).getLowestSetBit();
    boolean hasHostBits = lowestSetBit >= 0 && lowestSetBit < most - bits;
    return hasHostBits ? Optional.empty() : Optional.of(new Network(address, bits));
  }

  /** Returns whether the address is in this network. */
  public boolean contains(InetAddress other) {
    return new IpSubnetFilterRule(address, bits, IpFilterRuleType.ACCEPT)
        .matches(new InetSocketAddress(other, 0));
  }

  @Override
  public String toString() {
    String text = address.getHostAddress();
    return bits == address.getAddress().length * Byte.SIZE ? text : text + "/" + bits;
  }
}
