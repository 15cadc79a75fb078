package io.tidemark.tools.ship;

/** Shipping would leave the target incomplete, or mix clusters in it; retrying doesn't help. */
final class ShippingRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  ShippingRefusedException(String message) {
    super(message);
  }
}
