package dev.inlay.internal.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemTests {

    /** The offset of the PKCS #1 key in the PKCS #8 encoding of an RSA key of 2048 bits. */
    private static final int RSA_ENVELOPE = 26;

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void keysOfEveryAlgorithmAreReadInPkcs8Format(String algorithm) throws Exception {
        PrivateKey key =
                KeyPairGenerator.getInstance(algorithm).generateKeyPair().getPrivate();

        assertThat(Pem.privateKey(pem("PRIVATE KEY", key.getEncoded())).getEncoded())
                .isEqualTo(key.getEncoded());
    }

    @Test
    void rsaKeysAreReadInPkcs1Format() throws Exception {
        PrivateKey key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate();
        byte[] encoded = key.getEncoded();
        byte[] older = Arrays.copyOfRange(encoded, RSA_ENVELOPE, encoded.length);

        assertThat(Pem.privateKey(pem("RSA PRIVATE KEY", older))).isEqualTo(key);
    }

    @Test
    void ellipticCurveKeysAreReadInSec1FormatWithOrWithoutCurveParameters() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        byte[] secret = new byte[32];
        Arrays.fill(secret, (byte) 7);
        byte[] head = {0x30, 0x31, 0x02, 0x01, 0x01, 0x04, 0x20};
        byte[] curve = {(byte) 0xa0, 0x0a, 0x06, 0x08, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x03, 0x01, 0x07};
        byte[] older = new byte[head.length + secret.length + curve.length];
        System.arraycopy(head, 0, older, 0, head.length);
        System.arraycopy(secret, 0, older, head.length, secret.length);
        System.arraycopy(curve, 0, older, head.length + secret.length, curve.length);

        PrivateKey read =
                Pem.privateKey("-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                        + pem("EC PRIVATE KEY", older));

        assertThat(read.getAlgorithm()).isEqualTo("EC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "no key",
                "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----",
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----",
                "-----BEGIN EC PRIVATE KEY-----\nMA==\n-----END EC PRIVATE KEY-----",
                "-----BEGIN EC PRIVATE KEY-----\nMIL/////\n-----END EC PRIVATE KEY-----"
            })
    void invalidKeysAreRejected(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Pem.privateKey(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-----BEGIN CERTIFICATE-----\nAAAA\n",
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----",
                "-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----"
            })
    void incompleteCertificatesAreNotLeftOut(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Pem.certificates(text))
                .withMessageStartingWith("certificate 1 of the PEM text cannot be read: ");
    }

    @Test
    void decryptsAKeyThatOpenSslHasEncrypted() {
        String pem = """
                -----BEGIN ENCRYPTED PRIVATE KEY-----
                MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAhA1bNkPKKDcgICCAAw
                DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEPNozZjgk/+vOOksB+B9M+IEgZDf
                Bk7v+rfyRMsPGRZY7Ue0IzyXzb/j9oHf97pptPXD3cquRi66zEUq4iTMdnRHa5zJ
                /9EZDzxNCB0CJgeUBQd2SQjX+2hXnaTlr1tht2RCHKDGB8kBluwixmiWA/lWtUQn
                LeheHQBX6q6Sv0sVENDttTBxW/+uA9UBIa+M7Pr1lnILFpOcTtd+BpcSPbCllgc=
                -----END ENCRYPTED PRIVATE KEY-----
                """;

        assertThat(Pem.privateKey(pem, "open-sesame").getAlgorithm()).isEqualTo("EC");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Pem.privateKey(pem, ""))
                .withMessageContaining("password");
    }
}
