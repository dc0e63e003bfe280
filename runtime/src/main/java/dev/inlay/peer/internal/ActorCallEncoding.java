package dev.inlay.peer.internal;

import dev.inlay.codec.JsonCodec;
import reactor.core.publisher.Mono;

/**
 * How the calls of actors become {@link EncodedCalls}.
 *
 * @param cipher the current one, which is there at once unless a component is starting
 * @param maxBodySize the largest body of a request or response, in bytes
 */
public record ActorCallEncoding(Mono<Cipher> cipher, JsonCodec json, int maxBodySize) {

    /** Room for headers beside a body of the maximum size. */
    private static final int ENVELOPE_BYTES = 1 << 20;

    /** Encrypts messages as the state of actors is encrypted. */
    public interface Cipher {

        /** Whether messages are to be encrypted. Others may be able to decrypt them before they do so themselves. */
        boolean encrypts();

        byte[] encrypt(byte[] plain);

        /** @throws IllegalArgumentException if this instance lacks the key */
        byte[] decrypt(byte[] encrypted);
    }

    /** An encrypted message is in base64. */
    public long maxMessageBytes() {
        return ((long) maxBodySize + ENVELOPE_BYTES) * 4 / 3;
    }
}
