package dev.inlay.internal.network.identity;

import dev.inlay.internal.identity.Der;
import dev.inlay.internal.identity.KeyAlgorithm;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;

/** A request for a certificate (PKCS #10, RFC 2986) that only says which key it is for. */
final class SigningRequest {

    private static final byte[] VERSION = Der.encode(Der.INTEGER, new byte[1]);
    private static final byte[] NO_NAME = Der.encode(Der.SEQUENCE);
    private static final byte[] NO_ATTRIBUTES = Der.encode(Der.FIRST_OPTION);

    private SigningRequest() {}

    /** @return the request in DER */
    static byte[] of(KeyPair keys, KeyAlgorithm algorithm) {
        byte[] content =
                Der.encode(Der.SEQUENCE, VERSION, NO_NAME, keys.getPublic().getEncoded(), NO_ATTRIBUTES);
        return Der.encode(
                Der.SEQUENCE,
                content,
                identifier(algorithm),
                Der.encode(Der.BIT_STRING, new byte[1], sign(content, keys, algorithm)));
    }

    private static byte[] sign(byte[] content, KeyPair keys, KeyAlgorithm algorithm) {
        try {
            Signature signature = Signature.getInstance(algorithm.signature());
            signature.initSign(keys.getPrivate());
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot sign by " + algorithm.signature(), e);
        }
    }

    /** The algorithm of the signature (RFC 8410, 4055 and 5758). */
    private static byte[] identifier(KeyAlgorithm algorithm) {
        return Der.encode(
                Der.SEQUENCE,
                Der.hex(
                        switch (algorithm) {
                            case ED25519 -> "06032b6570";
                            case RSA -> "06092a864886f70d01010b0500";
                            case ECDSA -> "06082a8648ce3d040302";
                        }));
    }
}
