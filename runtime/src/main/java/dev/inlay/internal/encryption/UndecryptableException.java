package dev.inlay.internal.encryption;

/** This instance cannot decrypt a stored value. The value must stay as it is, because another instance may have its key. */
public final class UndecryptableException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    public UndecryptableException(String why) {
        super("the value cannot be decrypted: " + why);
    }
}
