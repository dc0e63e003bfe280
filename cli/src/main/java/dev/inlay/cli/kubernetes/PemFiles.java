package dev.inlay.cli.kubernetes;

import dev.inlay.cli.internal.TextFiles;
import dev.inlay.cli.terminal.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/** Reads and writes certificates and private keys in PEM format. No error message contains a key. */
final class PemFiles {

    private static final int LINE_LENGTH = 64;

    private PemFiles() {}

    /** Reads a file. */
    static String read(Path file) {
        try {
            return TextFiles.read(file);
        } catch (IOException e) {
            throw new CommandFailedException(
                    file + " cannot be read (expected: a file in PEM form): " + FileErrors.describe(e));
        }
    }

    /**
     * Parses all certificates of a text, at least one.
     *
     * @param source the source of the text, for error messages
     */
    static List<X509Certificate> certificates(String pem, String source) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .forEach(certificate -> certificates.add((X509Certificate) certificate));
        } catch (CertificateException e) {
            throw new CommandFailedException(
                    source + " cannot be read (expected: certificates in PEM form): " + e.getMessage());
        }
        if (certificates.isEmpty()) {
            throw new CommandFailedException(source + " has no certificate (expected: one or more in PEM form)");
        }
        return certificates;
    }

    /** Parses an unencrypted private key. */
    static PrivateKey privateKey(String pem, String source) {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                if (block instanceof PrivateKeyInfo info) {
                    return toPrivateKey(info);
                }
                if (block instanceof PEMKeyPair pair) {
                    return toPrivateKey(pair.getPrivateKeyInfo());
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFailedException(
                    source + " cannot be read (expected: a private key in PEM form, RSA, ECDSA or"
                            + " Ed25519): it is incomplete or not a key");
        }
        throw new CommandFailedException(
                source + " has no private key that can be read (expected: one in PEM form, not encrypted)");
    }

    private static PrivateKey toPrivateKey(PrivateKeyInfo info) throws IOException, GeneralSecurityException {
        ASN1ObjectIdentifier kind = info.getPrivateKeyAlgorithm().getAlgorithm();
        String algorithm = kind.equals(X9ObjectIdentifiers.id_ecPublicKey)
                ? "EC"
                : kind.equals(PKCSObjectIdentifiers.rsaEncryption) ? "RSA" : "Ed25519";
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
    }

    /** Encodes certificates as PEM. */
    static String pem(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(block("CERTIFICATE", certificate.getEncoded()));
            } catch (CertificateException e) {
                throw new IllegalStateException(e);
            }
        }
        return text.toString();
    }

    /** Encodes a key as PEM in the format PKCS #8. */
    static String pem(PrivateKey key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    private static String block(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }

    /**
     * Writes files that only their owner can read. First writes all contents to temporary files, so that a failure
     * leaves no incomplete file.
     */
    static void write(Path folder, Map<String, String> contents) {
        Map<Path, Path> files = new LinkedHashMap<>();
        try {
            Files.createDirectories(folder);
            for (Map.Entry<String, String> content : contents.entrySet()) {
                // Temporary files are created with permissions for their owner only.
                Path temporary = Files.createTempFile(folder, "." + content.getKey(), ".draft");
                files.put(temporary, folder.resolve(content.getKey()));
                Files.writeString(temporary, content.getValue());
            }
            for (Map.Entry<Path, Path> file : files.entrySet()) {
                Files.move(file.getKey(), file.getValue(), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new CommandFailedException(folder
                    + " cannot be written to (expected: a folder, or a name for a new one): " + FileErrors.describe(e));
        } finally {
            files.keySet().forEach(PemFiles::delete);
        }
    }

    private static void delete(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
