package dev.inlay.internal.state;

import dev.inlay.component.ComponentContext;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.state.StateValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Gives the calls of actors that pass through a database the encryption of their state. A sealed message begins with 1 if the rest is
 * encrypted, and otherwise with 0: during a rolling restart, only some instances may encrypt.
 *
 * @param values null if there is no key
 */
record ActorCallCipher(@Nullable ValueCipher values, boolean encrypts) {

    static final ActorCallCipher NONE = new ActorCallCipher(null, false);

    static ActorCallCipher of(ComponentContext store) {
        return new ActorCallCipher(
                ValueCipher.of(store),
                ValueCipher.encrypts(store) && ValueCipher.Actors.of(store) != ValueCipher.Actors.PLAIN);
    }

    byte[] seal(byte[] message) {
        byte[] rest = encrypts ? keys().encrypt(StateValue.raw(message)).bytes() : message;
        byte[] sealed = new byte[1 + rest.length];
        sealed[0] = (byte) (encrypts ? 1 : 0);
        System.arraycopy(rest, 0, sealed, 1, rest.length);
        return sealed;
    }

    byte[] open(byte[] sealed) {
        byte[] rest = Arrays.copyOfRange(sealed, 1, sealed.length);
        return sealed[0] == 0 ? rest : keys().decrypt(StateValue.raw(rest)).bytes();
    }

    private ValueCipher keys() {
        if (values == null) {
            throw new UndecryptableException("the call is encrypted, but one instance has no key (cure: give all"
                    + " instances inlay.encryption.key, or the primaryEncryptionKey of the store for actors)");
        }
        return values;
    }
}
