package dev.inlay.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A blocking {@link CryptoClient} for servlet applications and virtual threads. Throws {@link IllegalStateException} when called on an
 * event loop. Streams are read to their end and written on the calling thread; they are neither flushed nor closed.
 */
public interface BlockingCryptoClient {

    /** Encrypts a message. */
    byte[] encrypt(String provider, EncryptOptions options, byte[] plaintext);

    /** Encrypts a stream. */
    void encrypt(String provider, EncryptOptions options, InputStream plaintext, OutputStream ciphertext)
            throws IOException;

    /** Decrypts a message with the key that it names. */
    byte[] decrypt(String provider, byte[] ciphertext);

    /** Decrypts a message with this key, whichever it names. */
    byte[] decrypt(String provider, String keyName, byte[] ciphertext);

    /** Decrypts a stream with the key that it names. If this throws, a part may have been written: discard it. */
    void decrypt(String provider, InputStream ciphertext, OutputStream plaintext) throws IOException;

    /** The same with this key, whichever the stream names. */
    void decrypt(String provider, String keyName, InputStream ciphertext, OutputStream plaintext) throws IOException;
}
