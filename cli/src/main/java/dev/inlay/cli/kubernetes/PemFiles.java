package dev.inlay.cli.kubernetes;

import dev.inlay.cli.terminal.FileErrors;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.identity.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes PEM files, and names the source in its errors. No error message contains a key. */
final class PemFiles {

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
        List<X509Certificate> certificates;
        try {
            certificates = Pem.certificates(pem);
        } catch (IllegalArgumentException e) {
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
        try {
            return Pem.privateKey(pem);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(
                    source + " cannot be read (expected: a private key in PEM form, RSA, ECDSA or Ed25519): "
                            + e.getMessage());
        }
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
