package dev.inlay.state;

import dev.inlay.peer.internal.ActorCallEncoding;
import org.jspecify.annotations.Nullable;

/**
 * Gives the calls of actors that pass through a database the encryption of their state.
 *
 * @param values null if the store for actors has no key
 */
record ActorCallCipher(@Nullable ValueCipher values, boolean encrypts) implements ActorCallEncoding.Cipher {

    static final ActorCallCipher NONE = new ActorCallCipher(null, false);

    @Override
    public byte[] encrypt(byte[] plain) {
        return keys().encrypt(StateValue.raw(plain)).bytes();
    }

    @Override
    public byte[] decrypt(byte[] encrypted) {
        return keys().decrypt(StateValue.raw(encrypted)).bytes();
    }

    private ValueCipher keys() {
        if (values == null) {
            throw new IllegalArgumentException(
                    "the call is encrypted, but the store for actors of one instance has no key"
                            + " (cure: give all instances the primaryEncryptionKey before any gets encryptActorState)");
        }
        return values;
    }
}
