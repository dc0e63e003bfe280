package dev.inlay.internal.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes certificates and private keys in PEM format (RFC 7468). Text around the blocks is ignored. Error
 * messages never contain key material.
 */
public final class Pem {

    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");
    private static final int LINE = 64;
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----");
    private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");

    /** What a key is for (RFC 3279): the algorithm, and for RSA its empty parameters. */
    private static final byte[] RSA_KEY = Der.hex("06092a864886f70d0101010500");

    private static final byte[] EC_KEY = Der.hex("06072a8648ce3d0201");

    private Pem() {}

    /** A part of a text between the lines {@code BEGIN} and {@code END}. */
    private record Block(String type, String content) {

        /** @throws IllegalArgumentException if it is not in base64 */
        byte[] decode() {
            return Base64.getDecoder().decode(WHITE_SPACE.matcher(content).replaceAll(""));
        }
    }

    /** @throws IllegalArgumentException if a block has no end */
    private static List<Block> blocks(String pem) {
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(pem);
        int position = 0;
        while (begin.find(position)) {
            String type = begin.group(1);
            String end = "-----END " + type + "-----";
            int endsAt = pem.indexOf(end, begin.end());
            if (endsAt < 0) {
                throw new IllegalArgumentException("a block has no line '" + end + "'");
            }
            blocks.add(new Block(type, pem.substring(begin.end(), endsAt)));
            position = endsAt + end.length();
        }
        return blocks;
    }

    /** The ASCII of a file, which is all that the format has. So the encoding does not matter, and a binary file has no blocks. */
    public static String text(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
    }

    /**
     * All certificates in a text; may be empty.
     *
     * @throws IllegalArgumentException if one cannot be read; the message says which and why
     */
    public static List<X509Certificate> certificates(String pem) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Block block : blocks(pem)) {
                if (block.type().equals("CERTIFICATE")) {
                    certificates.add(
                            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.decode())));
                }
            }
            return certificates;
        } catch (CertificateException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "certificate " + (certificates.size() + 1) + " of the PEM text cannot be read: " + e.getMessage(),
                    e);
        }
    }

    /**
     * The first private key in a text: PKCS #8 with any algorithm that the JVM supports, or the older formats of RSA
     * (PKCS #1) and elliptic curves (SEC 1). Encrypted keys are not supported.
     *
     * @throws IllegalArgumentException if there is none that can be read; the message does not contain it
     */
    public static PrivateKey privateKey(String pem) {
        byte[] key = null;
        try {
            for (Block block : blocks(pem)) {
                if (key == null && !block.content().contains("ENCRYPTED")) {
                    key = pkcs8(block);
                }
            }
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the private key cannot be read: it is incomplete or not a key", e);
        }
        if (key == null) {
            throw new IllegalArgumentException("there is no private key in PEM form, or it is encrypted");
        }
        return ofPkcs8(key);
    }

    /**
     * As {@link #privateKey(String)}, but the key may also be encrypted as in PKCS #8.
     *
     * @throws IllegalArgumentException also if the password is missing or wrong
     */
    public static PrivateKey privateKey(String pem, String password) {
        for (Block block : blocks(pem)) {
            if (block.type().equals("ENCRYPTED PRIVATE KEY")) {
                try {
                    SecretKey secret =
                            SecretKeyFactory.getInstance("PBE").generateSecret(new PBEKeySpec(password.toCharArray()));
                    return ofPkcs8(new EncryptedPrivateKeyInfo(block.decode())
                            .getKeySpec(secret)
                            .getEncoded());
                } catch (GeneralSecurityException | IOException e) {
                    throw new IllegalArgumentException(
                            "the private key cannot be decrypted (expected: its password)", e);
                }
            }
        }
        return privateKey(pem);
    }

    /** The key of a block in PKCS #8 format (RFC 5208); null if it contains none. */
    private static byte @Nullable [] pkcs8(Block block) {
        return switch (block.type()) {
            case "PRIVATE KEY" -> block.decode();
            case "RSA PRIVATE KEY" -> pkcs8(block.decode(), RSA_KEY);
            case "EC PRIVATE KEY" -> {
                byte[] key = block.decode();
                byte[] curve = Der.decode(Der.decode(key).get(0).content()).stream()
                        .filter(element -> element.tag() == Der.FIRST_OPTION)
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("it does not name its curve"))
                        .content();
                yield pkcs8(key, EC_KEY, curve);
            }
            default -> null;
        };
    }

    private static byte[] pkcs8(byte[] key, byte[]... algorithm) {
        return Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.INTEGER, new byte[1]),
                Der.encode(Der.SEQUENCE, algorithm),
                Der.encode(Der.OCTET_STRING, key));
    }

    private static PrivateKey ofPkcs8(byte[] bytes) {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
            } catch (GeneralSecurityException e) {
                // try the next algorithm
            }
        }
        throw new IllegalArgumentException("the private key is incomplete, or its algorithm is not supported");
    }

    /**
     * The first public key in a text: as X.509 has it, in the older format of RSA (PKCS #1), or that of a certificate.
     *
     * @throws IllegalArgumentException if there is none that can be read
     */
    public static PublicKey publicKey(String pem) {
        for (Block block : blocks(pem)) {
            switch (block.type()) {
                case "CERTIFICATE" -> {
                    return certificates(pem).get(0).getPublicKey();
                }
                case "PUBLIC KEY" -> {
                    return ofX509(block.decode());
                }
                case "RSA PUBLIC KEY" -> {
                    return ofX509(Der.encode(
                            Der.SEQUENCE,
                            Der.encode(Der.SEQUENCE, RSA_KEY),
                            Der.encode(Der.BIT_STRING, new byte[1], block.decode())));
                }
                default -> {}
            }
        }
        throw new IllegalArgumentException("there is no key or certificate in PEM form");
    }

    private static PublicKey ofX509(byte[] bytes) {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(bytes));
            } catch (GeneralSecurityException e) {
                // try the next algorithm
            }
        }
        throw new IllegalArgumentException("the public key is incomplete, or its algorithm is not supported");
    }

    /** Writes certificates. */
    public static String of(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            } catch (CertificateException e) {
                throw new IllegalArgumentException("a certificate has no encoded form: " + e.getMessage(), e);
            }
        }
        return text.toString();
    }

    /** Writes a key in PKCS #8 format. */
    public static String of(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    /** Writes a PEM block of any type. */
    public static String block(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }
}
