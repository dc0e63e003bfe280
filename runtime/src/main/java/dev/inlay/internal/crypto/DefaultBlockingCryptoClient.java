package dev.inlay.internal.crypto;

import dev.inlay.crypto.BlockingCryptoClient;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.support.CallerErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Waits for the provider, and processes streams on the calling thread. */
record DefaultBlockingCryptoClient(CryptoClient client, ProviderCalls calls) implements BlockingCryptoClient {

    private static final int BUFFER_SIZE = 16 << 10;

    @Override
    public byte[] encrypt(String provider, EncryptOptions options, byte[] plaintext) {
        return await(client.encrypt(provider, options, plaintext));
    }

    @Override
    public void encrypt(String provider, EncryptOptions options, InputStream plaintext, OutputStream ciphertext)
            throws IOException {
        try {
            copy(await(calls.beginEncryption(provider, options)), emptyBuffer(), plaintext, ciphertext);
        } catch (InlayException e) {
            throw CallerErrors.explain(e, DefaultCryptoClient.encrypting(provider, options));
        }
    }

    @Override
    public byte[] decrypt(String provider, byte[] ciphertext) {
        return await(client.decrypt(provider, ciphertext));
    }

    @Override
    public byte[] decrypt(String provider, String keyName, byte[] ciphertext) {
        return await(client.decrypt(provider, keyName, ciphertext));
    }

    @Override
    public void decrypt(String provider, InputStream ciphertext, OutputStream plaintext) throws IOException {
        decryptStream(provider, DefaultCryptoClient.NAMED_KEY, ciphertext, plaintext);
    }

    @Override
    public void decrypt(String provider, String keyName, InputStream ciphertext, OutputStream plaintext)
            throws IOException {
        decryptStream(provider, EncryptOptions.checked(keyName), ciphertext, plaintext);
    }

    private void decryptStream(String provider, String keyName, InputStream in, OutputStream out) throws IOException {
        try {
            copyDecrypted(provider, keyName, in, out);
        } catch (InlayException e) {
            throw CallerErrors.explain(e, DefaultCryptoClient.decrypting(provider));
        }
    }

    private void copyDecrypted(String provider, String keyName, InputStream in, OutputStream out) throws IOException {
        // Refuses an event loop before anything is read.
        ByteBuffer buffer = await(Mono.fromSupplier(() -> {
            calls.checkProvider(provider);
            return emptyBuffer();
        }));
        Header.Reader reader = new Header.Reader();
        Header header = null;
        while (header == null) {
            if (!fill(buffer, in)) {
                throw reader.incomplete();
            }
            header = reader.read(buffer);
        }
        copy(await(calls.beginDecryption(provider, keyName, header)), buffer, in, out);
    }

    /** @param buffer has the start of the input */
    private static void copy(Segments segments, ByteBuffer buffer, InputStream in, OutputStream out)
            throws IOException {
        do {
            for (byte[] part = segments.next(buffer); part != null; part = segments.next(buffer)) {
                out.write(part);
            }
        } while (fill(buffer, in));
        out.write(segments.last());
    }

    private static ByteBuffer emptyBuffer() {
        return ByteBuffer.allocate(BUFFER_SIZE).limit(0);
    }

    /** False at the end of the stream. */
    @SuppressWarnings("ByteBufferBackingArray") // It is that of emptyBuffer.
    private static boolean fill(ByteBuffer buffer, InputStream in) throws IOException {
        int count = in.read(buffer.array());
        buffer.clear().limit(Math.max(count, 0));
        return count >= 0;
    }

    private static <T> T await(Mono<T> call) {
        return Objects.requireNonNull(BlockingCalls.await(call, "an encryption or decryption", "CryptoClient"));
    }
}
