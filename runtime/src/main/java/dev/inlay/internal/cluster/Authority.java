package dev.inlay.internal.cluster;

import static dev.inlay.internal.identity.Der.BIT_STRING;
import static dev.inlay.internal.identity.Der.INTEGER;
import static dev.inlay.internal.identity.Der.OCTET_STRING;
import static dev.inlay.internal.identity.Der.SEQUENCE;
import static dev.inlay.internal.identity.Der.encode;
import static dev.inlay.internal.identity.Der.hex;

import dev.inlay.internal.identity.Der;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/**
 * The certificate authority of a cluster. The JDK has no API that writes certificates (RFC 5280), so this class encodes them. Its methods
 * may block while the system gathers randomness.
 */
public record Authority(X509Certificate certificate, PrivateKey key) {

    /** How long a certificate is valid before and after it is issued, because the clocks of members may differ. */
    static final Duration VALIDITY = Duration.ofDays(1);

    /** RFC 5280's date for no expiry. Members replace the authority, and must keep working while the database is unavailable. */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    private static final int SERIAL_BITS = 127;
    private static final int FIRST_LONG_YEAR = 2050;

    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SET = 0x31;
    private static final int URI = 0x86;
    private static final int EXTENSIONS = 0xa3;

    private static final byte[] VERSION_3 = encode(Der.FIRST_OPTION, encode(INTEGER, hex("02")));
    private static final byte[] ED25519 = encode(SEQUENCE, hex("06032b6570"));
    private static final byte[] COMMON_NAME = hex("0603550403");
    private static final byte[] TRUE = hex("0101ff");

    private static final byte[] KEY_USAGE = hex("0603551d0f");
    private static final byte[] ALTERNATIVE_NAME = hex("0603551d11");
    private static final byte[] BASIC_CONSTRAINTS = hex("0603551d13");
    private static final byte[] SIGNS_CERTIFICATES = encode(BIT_STRING, hex("0204"));
    private static final byte[] SIGNS_HANDSHAKES = encode(BIT_STRING, hex("0780"));

    private static final byte[] NAME = name("Inlay cluster");

    public static Authority create() {
        KeyPair keys = KeyAlgorithm.ED25519.generate();
        byte[] extensions = encode(
                SEQUENCE,
                extension(BASIC_CONSTRAINTS, encode(SEQUENCE, TRUE)),
                extension(KEY_USAGE, SIGNS_CERTIFICATES));
        return new Authority(
                sign(content(NAME, keys.getPublic(), Instant.EPOCH, NEVER, extensions), keys.getPrivate()),
                keys.getPrivate());
    }

    /** A new key with its certificate. */
    public Svid issue(SpiffeId id, Instant now) {
        KeyPair keys = KeyAlgorithm.ED25519.generate();
        byte[] uri = encode(SEQUENCE, encode(URI, id.toString().getBytes(StandardCharsets.UTF_8)));
        byte[] extensions = encode(SEQUENCE, extension(KEY_USAGE, SIGNS_HANDSHAKES), extension(ALTERNATIVE_NAME, uri));
        byte[] content =
                content(name("Inlay member"), keys.getPublic(), now.minus(VALIDITY), now.plus(VALIDITY), extensions);
        return new Svid(id, keys.getPrivate(), List.of(sign(content, key)));
    }

    private static byte[] content(byte[] subject, PublicKey key, Instant from, Instant until, byte[] extensions) {
        return encode(
                SEQUENCE,
                VERSION_3,
                encode(INTEGER, new BigInteger(SERIAL_BITS, new SecureRandom()).toByteArray()),
                ED25519,
                NAME,
                encode(SEQUENCE, time(from), time(until)),
                subject,
                key.getEncoded(),
                encode(EXTENSIONS, extensions));
    }

    private static X509Certificate sign(byte[] content, PrivateKey key) {
        try {
            Signature signature = Signature.getInstance(KeyAlgorithm.ED25519.signature());
            signature.initSign(key);
            signature.update(content);
            byte[] signed = encode(SEQUENCE, content, ED25519, encode(BIT_STRING, new byte[1], signature.sign()));
            return Pem.certificates(Pem.block("CERTIFICATE", signed)).get(0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot sign by Ed25519 (cure: use an SSL bundle)", e);
        }
    }

    private static byte[] name(String common) {
        byte[] value = encode(UTF8_STRING, common.getBytes(StandardCharsets.UTF_8));
        return encode(SEQUENCE, encode(SET, encode(SEQUENCE, COMMON_NAME, value)));
    }

    /** All are critical. */
    private static byte[] extension(byte[] type, byte[] value) {
        return encode(SEQUENCE, type, TRUE, encode(OCTET_STRING, value));
    }

    private static byte[] time(Instant instant) {
        boolean isShort = instant.atOffset(ZoneOffset.UTC).getYear() < FIRST_LONG_YEAR;
        String text = DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(instant.atOffset(ZoneOffset.UTC));
        return encode(isShort ? UTC_TIME : GENERALIZED_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "the authority " + certificate.getSerialNumber().toString(16);
    }
}
