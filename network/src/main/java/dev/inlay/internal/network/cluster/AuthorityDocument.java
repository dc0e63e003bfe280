package dev.inlay.internal.network.cluster;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.cluster.Authority;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.support.ErrorMessages;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The stored form of an {@link Authority}. No exception of this class contains the key. */
final class AuthorityDocument {

    static final String NAME = "keys";

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    private static final String CREATED = "created";

    private static final String SUBJECT = "the document '" + NAME + "' of the cluster";
    private static final Pattern ENCODED = Pattern.compile("[A-Za-z0-9+/=]{8,}");

    /** Longer than the words of an error message, and shorter than a key in any encoding. */
    private static final int LONG_WORD = 40;

    private AuthorityDocument() {}

    /** The key is last, because a database that quotes a value cuts off its end. */
    static String write(Authority authority, Instant created) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(CREATED, created.toString());
        try {
            fields.put(
                    "certificate",
                    Base64.getEncoder().encodeToString(authority.certificate().getEncoded()));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
        fields.put("key", Base64.getEncoder().encodeToString(authority.key().getEncoded()));
        return new String(JsonCodec.standard().encode(fields), StandardCharsets.UTF_8);
    }

    static Authority read(String text) {
        try {
            Object document = JsonCodec.standard().decode(text.getBytes(StandardCharsets.UTF_8), Object.class);
            NewerFormatException.checkDocument(SUBJECT, document, VERSION);
            if (document instanceof Map<?, ?> fields
                    && fields.get("certificate") instanceof String certificate
                    && fields.get("key") instanceof String key) {
                return new Authority(
                        Pem.certificates(pem("CERTIFICATE", certificate)).get(0),
                        Pem.privateKey(pem("PRIVATE KEY", key)));
            }
        } catch (NewerFormatException e) {
            throw e;
        } catch (RuntimeException quotesTheText) {
            throw damaged();
        }
        throw damaged();
    }

    /** Of a document that {@link #read} has accepted. Releases up to b3e8a4e5 store no time, so their keys count as old. */
    static Instant created(String text) {
        Object document = JsonCodec.standard().decode(text.getBytes(StandardCharsets.UTF_8), Object.class);
        try {
            return document instanceof Map<?, ?> fields && fields.get(CREATED) instanceof String time
                    ? Instant.parse(time)
                    : Instant.EPOCH;
        } catch (DateTimeParseException quotesTheText) {
            throw damaged();
        }
    }

    private static String pem(String type, String base64) {
        return Pem.block(type, Base64.getDecoder().decode(base64));
    }

    static IllegalStateException damaged() {
        return new IllegalStateException(SUBJECT + " is damaged (cure: delete it; the members create new keys)");
    }

    /**
     * An error of the database without its causes, and without what it quotes of documents.
     *
     * @param documents those that the database was sent
     */
    static IllegalStateException withoutKeys(Throwable error, String documents) {
        String message = ENCODED.matcher(ErrorMessages.of(error))
                .replaceAll(
                        word -> word.group().length() >= LONG_WORD || documents.contains(word.group()) ? "***" : "$0");
        return new IllegalStateException(SUBJECT + " is not available: " + message);
    }
}
