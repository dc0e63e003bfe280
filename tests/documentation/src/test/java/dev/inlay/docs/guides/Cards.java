package dev.inlay.docs.guides;

import dev.inlay.crypto.BlockingCryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import org.springframework.stereotype.Service;

@Service
class Cards {

    private static final EncryptOptions KEY = EncryptOptions.of("cards-1", KeyWrapAlgorithm.A256KW);

    private final BlockingCryptoClient crypto;

    Cards(BlockingCryptoClient crypto) {
        this.crypto = crypto;
    }

    byte[] seal(byte[] card) {
        return crypto.encrypt("vault", KEY, card);
    }

    byte[] open(byte[] sealed) {
        return crypto.decrypt("vault", sealed);
    }
}
