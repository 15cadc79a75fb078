package io.tidemark.node.support.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.tls.TestingAuthority;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsFilesTest {

  @TempDir private Path directory;

  private PrivateKey read(String type, byte[] content) throws IOException {
    Path file = directory.resolve("node.key");
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        file,
        "of the node\n-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, text, type));
    return new TlsFiles(directory.resolve("node.crt"), file).privateKey();
  }

  @Test
  void keysAreReadInAllCommonFormats() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(1_024); // Quick to generate, and encoded like a longer key.
    PrivateKey rsa = generator.generateKeyPair().getPrivate();
    assertEquals(rsa, read("PRIVATE KEY", rsa.getEncoded()));
    PrivateKeyInfo rsaInfo = PrivateKeyInfo.getInstance(rsa.getEncoded());
    assertEquals(
        rsa, read("RSA PRIVATE KEY", rsaInfo.parsePrivateKey().toASN1Primitive().getEncoded()));

    ECPrivateKey ec =
        (ECPrivateKey) KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
    assertEquals(ec, read("PRIVATE KEY", ec.getEncoded()));
    byte[] older =
        new org.bouncycastle.asn1.sec.ECPrivateKey(
                ec.getParams().getOrder().bitLength(),
                ec.getS(),
                PrivateKeyInfo.getInstance(ec.getEncoded())
                    .getPrivateKeyAlgorithm()
                    .getParameters())
            .getEncoded();
    assertEquals(ec.getS(), ((ECPrivateKey) read("EC PRIVATE KEY", older)).getS());
  }

  @Test
  void anUnsupportedTypeOfKeyIsNamed() throws Exception {
    KeyPairGenerator pss = KeyPairGenerator.getInstance("RSASSA-PSS");
    pss.initialize(1_024);
    assertRefused(pss.generateKeyPair().getPrivate(), "unsupported type of key, RSASSA-PSS");

    AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
    curve.init(new ECGenParameterSpec("brainpoolP256r1"));
    ECPrivateKeySpec brainpool =
        new ECPrivateKeySpec(BigInteger.TEN, curve.getParameterSpec(ECParameterSpec.class));
    assertRefused(
        KeyFactory.getInstance("EC").generatePrivate(brainpool),
        "unsupported type of key, EC on the curve brainpoolP256r1");
  }

  @Test
  void aSupportedKeyOfAnotherTypeThanTheCertificateIsAMismatch() throws Exception {
    assertRefused(
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate(),
        "is not the key of");
  }

  private void assertRefused(PrivateKey key, String reason) throws IOException {
    var _ = read("PRIVATE KEY", key.getEncoded());
    Path certificate = new TestingAuthority(directory.resolve("ca")).file();
    TlsFiles files = new TlsFiles(certificate, directory.resolve("node.key"));
    String message = assertThrows(IllegalArgumentException.class, files::identity).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void anEncryptedKeyIsRejectedWithARemedy() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class, () -> read("ENCRYPTED PRIVATE KEY", new byte[1]));
    assertTrue(String.valueOf(e.getMessage()).contains("openssl pkey -in " + directory));
  }

  @Test
  void aDamagedKeyFileIsNamedInTheError() {
    for (String type : new String[] {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"}) {
      IllegalArgumentException e =
          assertThrows(IllegalArgumentException.class, () -> read(type, new byte[] {48, 1, 5}));
      assertTrue(String.valueOf(e.getMessage()).startsWith(directory + "/node.key can't be read"));
    }
  }
}
