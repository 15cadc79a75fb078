/**
 * Master keys, data keys and ciphertext formats, built on the JDK's AES-GCM, AES key wrap, HKDF and
 * HMAC.
 */
@NullMarked
package io.tidemark.crypto;

import org.jspecify.annotations.NullMarked;
