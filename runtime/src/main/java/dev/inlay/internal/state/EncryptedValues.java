package dev.inlay.internal.state;

/** A state store that encrypts values. A transaction cannot expect one of them, because each encryption gives other bytes. */
public interface EncryptedValues {

    /** @param key with its prefix */
    boolean encrypts(String key);
}
