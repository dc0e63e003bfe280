package dev.inlay.docs.guides;

import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import reactor.core.publisher.Flux;

/** More ways to encrypt. */
class CryptoExamples {

    private final CryptoClient crypto;

    CryptoExamples(CryptoClient crypto) {
        this.crypto = crypto;
    }

    void file(EncryptOptions options, Path source, Path target) throws IOException {
        try (InputStream in = Files.newInputStream(source);
                OutputStream out = Files.newOutputStream(target)) {
            crypto.blocking().encrypt("vault", options, in, out);
        }
    }

    EncryptOptions publicKey() {
        EncryptOptions options =
                EncryptOptions.of("public.pem", KeyWrapAlgorithm.RSA_OAEP_256).withDecryptionKeyName("private.pem");
        return options;
    }

    Flux<ByteBuffer> rotate(EncryptOptions newKey, Flux<ByteBuffer> stored) {
        Flux<ByteBuffer> renewed = crypto.encrypt("vault", newKey, crypto.decrypt("vault", stored));
        return renewed;
    }
}
