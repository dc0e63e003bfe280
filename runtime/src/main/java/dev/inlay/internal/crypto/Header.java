package dev.inlay.internal.crypto;

import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three lines at the start of a message: the name of the format, the manifest, and the signature of both. */
final class Header {

    static final String NOT_AUTHENTIC = "failed to validate the document's signature";

    private static final byte[] SCHEME = "dapr.io/enc/v1".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_SIZE = 64 << 10;
    private static final List<String> LINES = List.of("scheme name", "manifest", "message authentication code");

    private final Manifest manifest;
    private final byte[] manifestLine;
    private final byte[] signatureLine;

    private Header(Manifest manifest, byte[] manifestLine, byte[] signatureLine) {
        this.manifest = manifest;
        this.manifestLine = manifestLine;
        this.signatureLine = signatureLine;
    }

    static byte[] write(Manifest manifest, FileKey key) {
        byte[] json = manifest.toJson();
        byte[] header = lines(SCHEME, json, signature(json, key));
        if (header.length > MAX_SIZE) {
            throw InlayException.of(CryptoError.INVALID_REQUEST, "failed to sign header: header is too long");
        }
        return header;
    }

    private static byte[] signature(byte[] manifestLine, FileKey key) {
        return Base64.getEncoder().encode(key.sign(lines(SCHEME, manifestLine)));
    }

    private static byte[] lines(byte[]... lines) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] line : lines) {
            all.writeBytes(line);
            all.write('\n');
        }
        return all.toByteArray();
    }

    /** Not authenticated before {@link #verify}. */
    Manifest manifest() {
        return manifest;
    }

    void verify(FileKey key) {
        if (!MessageDigest.isEqual(signature(manifestLine, key), signatureLine)) {
            throw InlayException.of(CryptoError.INVALID_HEADER, NOT_AUTHENTIC);
        }
    }

    /** Reads one header from any number of buffers. Not thread-safe. */
    static final class Reader {

        private final List<byte[]> lines = new ArrayList<>();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private int size;

        /** Consumes the input up to the end of the header. Null if that is in a later buffer. */
        @Nullable Header read(ByteBuffer input) {
            while (input.hasRemaining() && lines.size() < LINES.size()) {
                if (++size > MAX_SIZE) {
                    throw incomplete();
                }
                byte next = input.get();
                if (next == '\n') {
                    endLine();
                } else {
                    line.write(next);
                }
            }
            if (lines.size() < LINES.size()) {
                return null;
            }
            Manifest manifest = Manifest.parse(lines.get(1));
            if (manifest == null) {
                throw invalid("invalid manifest");
            }
            return new Header(manifest, lines.get(1), lines.get(2));
        }

        private void endLine() {
            if (line.size() == 0) {
                throw invalid("invalid format");
            } else if (lines.isEmpty() && !Arrays.equals(line.toByteArray(), SCHEME)) {
                throw invalid("unsupported scheme");
            }
            lines.add(line.toByteArray());
            line.reset();
        }

        /** The error for an input that ends here. */
        InlayException incomplete() {
            return invalid(LINES.get(lines.size()) + " not found");
        }

        private static InlayException invalid(String problem) {
            return InlayException.of(CryptoError.INVALID_HEADER, "invalid header: " + problem);
        }
    }
}
